// Runs the scripts of a mini program, given by path, and records their calls to WeChat. It renders no markup.
files => {
  const [modules, definitions, stack, calls] = [{}, {}, [], {}];
  let opening;
  const top = () => stack.at(-1);
  const wx = {
    getAppBaseInfo: () => ({ language: 'en' }),
    navigateBack() {
      stack.pop();
      top().onShow();
    },
  };
  for (const name of ['login', 'requestPayment', 'openLocation']) wx[name] = options => (calls[name] = options);

  function load(path) {
    if (!modules[path]) {
      const module = (modules[path] = { exports: {} });
      const scope = {
        wx,
        module,
        exports: module.exports,
        require: relative => load(new URL(relative, `file://${path}`).pathname),
        Component: definition => (definitions[opening] = definition),
        getCurrentPages: () => stack,
      };
      new Function(...Object.keys(scope), files[path])(...Object.values(scope));
    }
    return modules[path].exports;
  }

  function open(url) {
    const [route, query = ''] = url.split('?');
    opening = route;
    load(`${route}.js`);
    const { data, methods } = definitions[route];
    const page = { ...methods, data: { ...data }, setData: change => Object.assign(page.data, change) };
    stack.push(page);
    page.onLoad(Object.fromEntries(query.split('&').map(pair => pair.split('='))));
    page.onShow?.();
  }

  globalThis.shell = { open, top, calls, app: JSON.parse(files['/project.config.json']).appid };
}
