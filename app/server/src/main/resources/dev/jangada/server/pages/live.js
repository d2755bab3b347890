// Updates an unfinished page every two seconds: replaces the parts marked data-live, or the whole page if its parts have changed.
// Without scripts, the browser reloads such a page (see <noscript>). On every page, shows a banner if the server stops responding.
const live = "[data-live]";
const UPDATE_INTERVAL = 2000;
const PING_INTERVAL = 15000;
const REQUEST_TIMEOUT = 15000;
const FAILURES_UNTIL_OFFLINE = 2;

// The keyboard focus stays on the same link or button.
const keepingFocus = replace => {
  const { localName, textContent } = document.activeElement ?? document.body;
  replace();
  if (localName === "body" || document.activeElement !== document.body) return;
  [...document.querySelectorAll(localName)].find(each => each.textContent === textContent)?.focus({ preventScroll: true });
};

// Screen readers announce a new headline, such as the end of a restore.
const headline = () => document.querySelector("h1")?.textContent.trim();
const said = document.createElement("p");
said.className = "unseen";
said.setAttribute("role", "status");
document.body.append(said);
let told = headline();
const tell = () => {
  if (!said.isConnected) document.body.append(said);
  if (headline() === told) return;
  told = headline();
  // A screen reader has to know of the element before it says something.
  setTimeout(() => { said.textContent = told; }, 100);
};

const request = address =>
  fetch(address, { cache: "no-store", headers: { Accept: "text/html" }, signal: AbortSignal.timeout(REQUEST_TIMEOUT) });

// Returns whether the response came from Jangada: a reverse proxy sends its own error page when the server is down.
const update = async () => {
  const response = await request(location.href);
  // The server is busy, and this is not the page.
  if (response.headers.has("Retry-After")) return true;
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  if (!page.querySelector("main#main")) return false;
  const old = [...document.querySelectorAll(live)];
  document.title = page.title;
  if (!page.querySelector(live) || old.some(part => !page.getElementById(part.id))) {
    keepingFocus(() => document.body.replaceWith(page.body));
  } else {
    for (const part of old) {
      const now = page.getElementById(part.id);
      if (now.innerHTML !== part.innerHTML) keepingFocus(() => { part.innerHTML = now.innerHTML; });
    }
  }
  tell();
  return true;
};

// The icon needs no session, so an open page does not keep its session alive.
const ping = async () => {
  const response = await request(document.querySelector("link[rel=icon]").href);
  return response.ok || response.headers.has("Retry-After");
};

// Parts marked data-follows="NAME" are read again when that field changes, from the page that its form's values lead to.
let lastChange = 0;
document.addEventListener("change", async ({ target }) => {
  const parts = [...document.querySelectorAll("[data-follows]")].filter(part => part.dataset.follows === target.name);
  if (parts.length === 0) return;
  const change = ++lastChange;
  const address = new URL(target.form.action);
  // The CSRF token stays out of addresses.
  for (const [name, value] of new FormData(target.form)) if (name !== "key") address.searchParams.set(name, value);
  for (const part of parts) part.inert = true;
  while (change === lastChange) {
    const text = await request(address).then(response => response.text()).catch(() => "");
    const page = new DOMParser().parseFromString(text, "text/html");
    if (change !== lastChange) return;
    if (page.getElementById("reading")) continue;
    // The whole page says what is wrong.
    if (parts.some(part => !page.getElementById(part.id))) return location.assign(address);
    return parts.forEach(part => part.replaceWith(page.getElementById(part.id)));
  }
});

let lastResponse = new Date();
let failures = 0;
const showConnection = () => {
  const isOffline = failures >= FAILURES_UNTIL_OFFLINE;
  const banner = document.getElementById("offline");
  if (!banner || banner.hidden !== isOffline) return;
  const advice = document.getElementById("offline-advice");
  if (advice) {
    banner.firstElementChild.append(advice);
    advice.hidden = false;
  }
  banner.querySelector("time").textContent =
    lastResponse.toLocaleTimeString(document.documentElement.lang, { hour: "2-digit", minute: "2-digit", hourCycle: "h23", timeZoneName: "short" });
  banner.hidden = !isOffline;
  document.body.classList.toggle("offline", isOffline);
};

// One request at a time: a late response would replace the finished page again, and what was typed there would be lost.
const schedule = () => setTimeout(poll, document.querySelector(live) || failures > 0 ? UPDATE_INTERVAL : PING_INTERVAL);
const poll = async () => {
  if (await (document.querySelector(live) ? update() : ping()).catch(() => false)) {
    failures = 0;
    lastResponse = new Date();
  } else {
    failures++;
  }
  showConnection();
  schedule();
};
schedule();
