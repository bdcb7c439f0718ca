/// Sends the GET requests of `<meta name="early-requests">` while the page's code is still loading. It is a classic
/// script, and `api.js` takes over the responses.
///
/// `{place}` in a path is the resident's home or else the city's centre. Any other `{name}` is that parameter of the
/// page's URL. A path without its value is left out.
if (!globalThis.earlyRequests) {
  /** An older response is not used, because it may be out of date. */
  const MAX_AGE_MS = 15_000;

  /** @param {string} key */
  const stored = key => JSON.parse(localStorage.getItem(key) ?? 'null');
  const city = stored('city') ?? JSON.parse(document.querySelector('#city-json')?.textContent ?? '{}');
  const point = (stored('guest home') ?? stored('kept home'))?.point ?? city.centre;
  const query = new URLSearchParams(location.search);
  /** @param {string} name */
  const valueOf = name =>
    name === 'place' ? point && `lat=${point.lat}&lng=${point.lng}` : encodeURIComponent(query.get(name) ?? '');

  const requests = (globalThis.earlyRequests = new Map());
  const templates = document.querySelector('meta[name=early-requests]')?.getAttribute('content') ?? '';
  for (const template of templates.trim().split(/\s+/)) {
    const path = template.replace(/\{(\w+)}/g, (placeholder, name) => valueOf(name) || placeholder);
    if (path.includes('{')) continue;
    const controller = new AbortController();
    const headers = { Accept: 'application/json', 'X-Yike-Page': '1' };
    const response = fetch(path, { headers, signal: controller.signal, cache: 'no-store' });
    response.catch(() => {});
    requests.set(path, { response, controller });
  }
  setTimeout(() => requests.clear(), MAX_AGE_MS);
}
