/// Runs before a page's own scripts. `firstScreen` resolves with the milliseconds since the visit began: until the first
/// contentful paint, and until three goods have their prices and pictures or a tracked order has its steps.
globalThis.firstScreen = new Promise(done => {
  const isLoaded = picture =>
    picture.localName === 'svg'
      ? picture.getBBox().width > 0
      : performance.getEntriesByType('resource').some(({ name }) => {
          const { pathname } = new URL(name);
          return picture.style.backgroundImage.includes(pathname);
        });
  const isOnScreen = element => element.getBoundingClientRect().top < innerHeight;
  const hasContent = () =>
    location.pathname === '/track/'
      ? document.querySelector('.steps li')
      : document.querySelectorAll('main .cost').length >= 3 &&
        [...document.querySelectorAll('main .good')].filter(each => each.clientWidth && isOnScreen(each)).every(isLoaded);

  let content;
  const timer = setInterval(() => {
    if (!content && hasContent()) content = performance.now();
    const [paint] = performance.getEntriesByName('first-contentful-paint');
    if (!content || !paint) return;
    clearInterval(timer);
    done({ frame: paint.startTime, content: Math.max(content, paint.startTime) });
  }, 20);
});
