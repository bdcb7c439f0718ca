/// A classic ES5 script, because older browsers cannot parse the modules. The features are the last that the
/// supported browsers gained: see `browserslist` in package.json.
if (!('at' in [] && 'HTMLDialogElement' in self && self.CSS.supports('selector(:has(a))')))
  document.head.appendChild(document.createElement('script')).src = '/shared/browser-notice.js';
