// The globals through which the classic scripts reach the modules. Browsers never load this file.

/** Runs a module's code, and returns its exports. */
type WrappedModule = (load: (specifier: string) => Promise<unknown>, url: string) => Promise<unknown>;

/** Set by `module-loader.js`. A page that loads plain modules has none. */
declare var yikeModules:
  | {
      /** The URLs of the stylesheets that the page's `bundle.css` contains. */
      stylesheets: string[];
      load(path: string): Promise<unknown>;
      define(path: string, definition: WrappedModule): void;
      start(entry: string, stylesheets: string[]): void;
    }
  | undefined;

/** The requests of `early-requests.js` that no module has taken over yet, by path. */
declare var earlyRequests: Map<string, { response: Promise<Response>; controller: AbortController }> | undefined;
