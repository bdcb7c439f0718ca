/// Copies the current screen into one HTML file without its scripts, for the gallery.
/* exported copyScreen, layoutKey */

/** Returns the same text for screens that differ only in their data. */
function layoutKey() {
  const nameOf = element => [element.localName, ...element.classList].filter(name => !/^c-/.test(name)).join('.');
  const pairs = [...document.querySelectorAll('body *:not(svg *, .map-view *, .sr, .toast, .toast *)')]
    .filter(element => element.checkVisibility())
    .map(element => `${nameOf(element.parentElement)}>${nameOf(element)}`);
  const { lang, dataset } = document.documentElement;
  return [lang, dataset.mode, dataset.light, ...new Set(pairs.sort())].join(' ');
}

/** @param {HTMLCanvasElement | HTMLImageElement} picture */
function dataUrlOf(picture) {
  const width = picture.naturalWidth || picture.width;
  const height = picture.naturalHeight || picture.height;
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  try {
    canvas.getContext('2d').drawImage(picture, 0, 0, width, height);
    return canvas.toDataURL('image/webp', 0.7);
  } catch {
    // The picture is broken, or from another origin.
    return '';
  }
}

/**
 * Gives a copy the state that is not in its markup.
 * @param {Element} original
 * @param {Element} copy
 */
function copyState(original, copy) {
  if (original.matches('input')) {
    copy.toggleAttribute('checked', original.checked);
    copy.setAttribute('value', original.value);
  } else if (original.matches('option')) copy.toggleAttribute('selected', original.selected);
  else if (original.matches('textarea')) copy.textContent = original.value;
  else if (original.matches('img')) copy.setAttribute('src', dataUrlOf(original));
  else if (original.matches('canvas')) copy.style.background = `url(${dataUrlOf(original)}) 0 0 / 100% 100%`;
  else if (original.matches('iframe')) copy.removeAttribute('src');
  else if (original.matches(':modal')) copy.removeAttribute('open');
  // At another width, the drawn part of a map stays in its middle.
  if (original.matches('.map-view > *')) {
    copy.style.left = `calc(50% - ${original.parentElement.clientWidth / 2}px)`;
    copy.style.top = `calc(50% - ${original.parentElement.clientHeight / 2}px)`;
  }
}

function copyScreen() {
  // Custom elements do not start in a document without a window.
  const copy = document.implementation.createHTMLDocument().importNode(document.documentElement, true);
  const copies = copy.querySelectorAll('*');
  document.documentElement.querySelectorAll('*').forEach((original, at) => copyState(original, copies[at]));
  for (const each of copy.querySelectorAll('script, noscript, link, style, title')) each.remove();
  const styles = [...document.styleSheets].map(sheet => {
    const rules = [...sheet.cssRules].map(rule => rule.cssText).join('\n');
    return `<style data-from="${sheet.href ?? ''}">${rules}</style>`;
  });
  return copy.outerHTML.replace('</head>', () => `${styles.join('')}</head>`);
}
