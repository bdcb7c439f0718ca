/// The keypad of a simulated device, for a code of six digits. It also takes the keyboard while it has the focus.
import { html, icon, redraw } from '/0/shared/render.js';
import { texts } from './demo.js';

const LENGTH = 6;
const KEYS = [...'123456789', 'clear', '0', 'erase'];

let digits = '';

function press(key, submit) {
  digits = key === 'clear' ? '' : key === 'erase' ? digits.slice(0, -1) : digits + key;
  if (digits.length === LENGTH) {
    submit(digits);
    digits = '';
  }
  redraw();
}

/** @param {(code: string) => void} submit called with the last digit */
export const keypad = (label, submit) =>
  html`<div
    class="keypad"
    role="group"
    tabindex="0"
    aria-label=${label}
    @keydown=${({ key }) => (/^\d$/.test(key) ? press(key, submit) : key === 'Backspace' && press('erase', submit))}
  >
    <p class="typed">${Array.from({ length: LENGTH }, (_, at) => html`<b>${digits[at] ?? ''}</b>`)}</p>
    ${KEYS.map(
      key =>
        html`<button
          class=${key.length > 1 ? 'plain' : ''}
          aria-label=${texts.devices[key] ?? key}
          @click=${() => press(key, submit)}
        >
          ${key === 'clear' ? icon('close') : key === 'erase' ? icon('erase') : key}
        </button>`,
    )}
  </div>`;
