/// Node's module hook for `visit.js`. It gives each visit its own copy of every module, and replaces lit-html.
const NO_RENDERING = `data:text/javascript,export const nothing = '', html = () => '', svg = html, render = html,
  repeat = html, live = html;`;

export function resolve(specifier, context, next) {
  if (specifier.includes('/lib/lit/')) return { url: NO_RENDERING, shortCircuit: true };
  const resolved = next(specifier, context);
  const [visit = ''] = /\?visit=\d+$/.exec(context.parentURL ?? '') ?? [];
  return { ...resolved, url: resolved.url + visit };
}
