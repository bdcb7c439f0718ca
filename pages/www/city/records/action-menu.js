/// A button in a record's header that opens the actions that are rarely needed.
import { html, icon, modal, nothing, redraw } from '../../shared/render.js';

let openLabel = '';

function close() {
  openLabel = '';
  redraw();
}

addEventListener('popstate', close);

/**
 * @param {string} label
 * @param {unknown[]} buttons `nothing` for an action that is not possible now
 */
export function actionMenu(label, buttons) {
  if (buttons.every(button => button === nothing)) {
    if (openLabel === label) openLabel = '';
    return nothing;
  }
  const open = () => {
    openLabel = label;
    redraw();
  };
  return html`<button aria-haspopup="dialog" @click=${open}>${label}${icon('down')}</button>${
      openLabel === label ? modal(label, html`<div class="stack" @click=${close}>${buttons}</div>`, close) : nothing
    }`;
}
