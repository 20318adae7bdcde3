package org.eeoutbox.console.login;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** The login's redirect URI. The mechanism answers its requests. */
@WebServlet("/callback")
public class Callback extends HttpServlet {
    private static final long serialVersionUID = 1L;
}
