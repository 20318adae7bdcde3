package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.CookieStore;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import org.jsoup.Connection;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.FormElement;
import org.jspecify.annotations.NullMarked;

/** Follows links, forms and redirects, and keeps cookies, where no browser is installed. */
@NullMarked
final class HttpVisitor implements Visitor {

    private final Connection session = Jsoup.newSession()
            .ignoreContentType(true)
            .ignoreHttpErrors(true)
            .timeout((int) ServerContract.TIMEOUT.toMillis());
    private Document page = new Document("");

    @Override
    public void open(URI address) {
        load(session.newRequest(address.toString()));
    }

    @Override
    public void reload() {
        open(URI.create(page.location()));
    }

    @Override
    public void activate(String text) {
        List<Element> controls = page.select("a, button").stream()
                .filter(control -> control.text().equals(text))
                .toList();
        assertThat(controls).as("'%s' in: %s", text, page.text()).isNotEmpty();
        Element control = controls.get(0);
        if (control.nameIs("a")) {
            open(URI.create(control.absUrl("href")));
            return;
        }
        FormElement form = (FormElement) Objects.requireNonNull(control.closest("form"));
        page.select("input[form]").stream()
                .filter(field -> field.attr("form").equals(form.id()))
                .forEach(form::addElement);
        if (control.hasAttr("formaction")) {
            form.attr("action", control.attr("formaction"));
        }
        load(form.submit());
    }

    @Override
    public void type(String field, String text) {
        page.expectFirst("input[name=" + field + "]").val(text);
    }

    @Override
    public void select(String label) {
        page.getElementsByAttributeValue("aria-label", label).attr("checked", "");
    }

    @Override
    public String text(String selector) {
        return page.select(selector).text();
    }

    @Override
    public void keepOnlyCookie(String name) {
        CookieStore cookies = session.cookieStore();
        List.copyOf(cookies.getCookies()).stream()
                .filter(cookie -> !cookie.getName().equals(name))
                .forEach(cookie -> cookies.remove(null, cookie));
    }

    private void load(Connection request) {
        try {
            page = request.execute().parse();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {}
}
