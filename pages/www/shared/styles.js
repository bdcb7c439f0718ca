/// Loads a stylesheet together with the module that needs it.

/**
 * Adds a stylesheet to the page, and resolves when it has loaded or failed. The page's bundle may already have it.
 * @param {URL} url
 */
export const loadStyles = url =>
  new Promise(done => {
    if (globalThis.yikeModules?.stylesheets.includes(url.href)) return done(null);
    const link = { rel: 'stylesheet', href: url.pathname, onload: done, onerror: done };
    document.head.append(Object.assign(document.createElement('link'), link));
  });
