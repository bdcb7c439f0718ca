/// Runs the modules that the gateway has wrapped in functions. It is a classic script, with which each bundle begins.
{
  const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
  /** The URL below which the modules are. */
  const root = src.replace(/(\/bundled)\/.*/, '$1');
  /** @type {Map<string, WrappedModule>} */
  const definitions = new Map();
  /** @type {Map<string, Promise<unknown>>} */
  const modules = new Map();

  class DownloadError extends TypeError {}

  /** @param {string} path */
  const download = path =>
    new Promise((done, fail) => {
      const script = Object.assign(document.createElement('script'), { src: root + path, fetchPriority: 'high' });
      script.onload = script.onerror = () => {
        script.remove();
        // A Wi-Fi login page may have answered instead of the gateway.
        if (definitions.has(path)) done(definitions.get(path));
        else fail(new DownloadError(`Failed to load ${path}`));
      };
      document.head.append(script);
    });

  /** @param {string} path */
  const run = async path =>
    (definitions.get(path) ?? (await download(path)))(
      (/** @type {string} */ specifier) => load(new URL(specifier, root + path).href.slice(root.length)),
      root + path,
    );

  /**
   * Runs a module once. If a download fails, the next import tries again.
   * @param {string} path
   * @returns {Promise<unknown>}
   */
  const load = path => {
    const module =
      modules.get(path) ??
      run(path).catch(failure => {
        if (failure instanceof DownloadError) modules.delete(path);
        throw failure;
      });
    modules.set(path, module);
    return module;
  };

  globalThis.yikeModules = {
    stylesheets: [],
    load,
    define: (path, definition) => definitions.set(path, definition),
    start(entry, stylesheets) {
      this.stylesheets = stylesheets.map(path => root + path);
      load(entry);
    },
  };
}
