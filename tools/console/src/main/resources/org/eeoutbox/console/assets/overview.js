// Refreshes the overview and draws its charts. No other page needs a script.
"use strict";

const REFRESH_MILLIS = 5000;
const TIMEOUT_MILLIS = 30000;
const SAMPLES = 60;
const HEIGHT = 140;
const COLORS = ["#5c7cfa", "#12a58a", "#e8890c", "#c255d6", "#e64980"];
const GREY = "#868e96";

const byId = (id) => document.getElementById(id);
const theme = (name) => () => getComputedStyle(document.body).getPropertyValue(name);
const clock = (seconds) => new Date(seconds * 1000).toISOString().slice(11, 19);
// A consumer's parked events are on a channel named like orders@billing.
const title = ({ name }) => name.replace("@", " › ");
const peak = (values) => Math.max(0, ...(values ?? []));
const duration = (seconds) => (seconds && seconds < 1 ? `${Number((seconds * 1000).toFixed(1))} ms` : `${Number(seconds.toFixed(1))} s`);
// With so few measurements, a line would fall apart into dots. Joining them would show values that were never measured.
const isSparse = (values) => values.filter((value) => value != null).length < values.length / 2;
const LINE = uPlot.paths.linear();
const BARS = uPlot.paths.bars({ size: [0.8] });
const charts = new Map();
const colors = new Map();
// The tables keep no history of the oldest pending event's age, so this page collects it: time -> channel -> seconds.
const pendingAges = new Map();

function createChart(element, lines, data, format) {
  const axis = { stroke: theme("--muted"), grid: { stroke: theme("--line"), width: 1 }, ticks: { show: false } };
  const valueAxis = format ? { ...axis, size: 60, values: (_chart, ticks) => ticks.map((tick) => (tick ? format(tick) : "0")) } : axis;
  const options = {
    width: element.clientWidth,
    height: HEIGHT,
    cursor: { y: false, drag: { x: false } },
    // The latest bar needs half a sample's width on its right.
    scales: { x: { range: (_chart, min, max) => [min, max + REFRESH_MILLIS / 2000] }, y: { range: (_chart, _min, max) => [0, max * 1.15 || 1] } },
    axes: [{ ...axis, size: 30, space: 70, values: (_chart, times) => times.map((time) => clock(time).slice(0, 5)), incrs: [60, 120] }, valueAxis],
    series: [
      { label: "Time", value: (_chart, time) => (time ? clock(time) : "now") },
      ...lines.map(({ label, color, dash, bars, gaps }) => ({
        label,
        dash,
        stroke: color,
        fill: bars ? `${color}99` : dash || lines.length > 2 ? undefined : `${color}22`,
        width: bars ? 1 : 2,
        paths: bars ? BARS : LINE,
        spanGaps: Boolean(dash),
        // A value between two gaps has no line, and a bar may be too low to see.
        points: { show: Boolean(dash || gaps), size: 4, fill: color },
        value: (chart, value, series, index) => {
          const shown = index == null ? chart.data?.[series]?.at(-1) : value;
          if (shown == null) {
            return gaps ? "not measured" : "–";
          }
          return format ? format(shown) : shown;
        },
      })),
    ],
  };
  return new uPlot(options, data, element);
}

function plot(id, times, lines, format) {
  const data = [times, ...lines.map((line) => line.values)];
  const labels = JSON.stringify(lines.map((line) => [line.label, line.color, line.bars]));
  const existing = charts.get(id);
  if (existing?.labels === labels) {
    existing.chart.setData(data);
  } else {
    existing?.chart.destroy();
    charts.set(id, { labels, chart: createChart(byId(id), lines, data, format) });
  }
  charts.get(id).chart.setLegend({ idx: null });
}

// A channel keeps its colour for as long as it has a line of its own.
function assignColors(labels) {
  [...colors.keys()].filter((label) => !labels.includes(label)).forEach((label) => colors.delete(label));
  const free = COLORS.filter((color) => ![...colors.values()].includes(color));
  labels.filter((label) => !colors.has(label)).forEach((label) => colors.set(label, free.shift()));
}

// The highest value at each time. A sum would flatten the other lines, and a mean would hide one slow channel.
function highest(series) {
  return series[0].map((_, index) => {
    const known = series.map((values) => values[index]).filter((value) => value != null);
    return known.length ? peak(known) : null;
  });
}

function draw(data) {
  const overview = JSON.parse(data.overview);
  const lags = JSON.parse(data.lags);
  const relayed = overview.channels.filter((channel) => channel.node);
  const end = Math.floor(Date.parse(relayed[0]?.node.samples.at(-1).at ?? overview.at) / REFRESH_MILLIS);
  const times = Array.from({ length: SAMPLES }, (_, index) => ((end - SAMPLES + 1 + index) * REFRESH_MILLIS) / 1000);
  pendingAges.set(times.at(-1), new Map(overview.channels.map(({ status }) => [status.name, status.lag])));
  [...pendingAges.keys()].filter((time) => time < times[0]).forEach((time) => pendingAges.delete(time));

  const ranked = overview.channels
    .map(({ status, node }) => {
      // Most consumers have no parked events, and would fill the legend with flat lines.
      const active = node && (!status.name.includes("@") || node.samples.some((sample) => sample.perSecond));
      const ages = times.map((time) => pendingAges.get(time)?.get(status.name) ?? null);
      return {
        label: title(status),
        troubled: Boolean(node?.problem) || !["ok", "external"].includes(status.state),
        rates: active ? node.samples.map((sample) => sample.perSecond) : null,
        acked: active ? lags[status.name].map(({ lag }) => lag ?? null) : null,
        pending: ages.some(Boolean) ? ages : null,
      };
    })
    .filter(({ rates, pending }) => rates || pending)
    .sort((a, b) => b.troubled - a.troubled || peak(b.rates) - peak(a.rates));
  const named = ranked.length > COLORS.length ? ranked.slice(0, COLORS.length - 1) : ranked;
  const others = ranked.slice(named.length);
  assignColors(named.map(({ label }) => label));

  const lines = (figure, style = {}, suffix = "") => {
    const own = named.filter((channel) => channel[figure]);
    const rest = others.map((channel) => channel[figure]).filter(Boolean);
    const all = own.map((channel) => ({ ...style, label: channel.label + suffix, color: colors.get(channel.label), values: channel[figure] }));
    if (rest.length) {
      all.push({ ...style, label: `${others.length} others${suffix || ", highest"}`, color: GREY, values: highest(rest) });
    }
    return all;
  };
  plot("throughput", times, lines("rates"));
  const acked = lines("acked", { gaps: true }).map((line) => ({ ...line, bars: isSparse(line.values) }));
  plot("lag", times, [...acked, ...lines("pending", { dash: [5, 5] }, ", pending")], duration);
}

// Keeps the focus, and how far the tables are scrolled.
function replace(old, fresh) {
  const identity = (element) => element?.href ?? element?.getAttribute("aria-label");
  const focused = identity(old.querySelector(":focus"));
  const offsets = [...old.querySelectorAll(".scroll")].map((table) => table.scrollLeft);
  old.replaceWith(fresh);
  fresh.querySelectorAll(".scroll").forEach((table, index) => (table.scrollLeft = offsets[index] ?? 0));
  [...fresh.querySelectorAll("a, .scroll")].find((element) => identity(element) === focused)?.focus({ preventScroll: true });
}

async function update(response) {
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  if (!page.getElementById("live")) {
    throw new Error(`The response (${response.status}) is not the overview`);
  }
  ["navigation", "notices", "live"].forEach((id) => replace(byId(id), page.getElementById(id)));
  draw(byId("live").dataset);
}

async function refresh() {
  if (byId("refresh").checked && !document.hidden) {
    try {
      const address = location.origin + location.pathname + location.search;
      const response = await fetch(address, { redirect: "manual", signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
      if (response.type === "opaqueredirect") {
        // The session has ended. Only a navigation can follow a login, and a further refresh would start another one.
        byId("stale").hidden = false;
        location.reload();
        return;
      }
      await update(response);
      byId("stale").hidden = true;
    } catch (error) {
      console.warn(error);
      byId("stale").hidden = false;
    }
  }
  setTimeout(refresh, REFRESH_MILLIS);
}

function fit() {
  charts.forEach(({ chart }, id) => chart.setSize({ width: byId(id).clientWidth, height: HEIGHT }));
}

addEventListener("resize", fit);
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", fit);
draw(byId("live").dataset);
setTimeout(refresh, REFRESH_MILLIS);
