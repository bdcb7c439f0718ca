/// The resident's valid codes. The one needed next is large, later ones are small. It works offline.
import { now } from '../../shared/api.js';
import { loading, countdownDial, redraw, html, icon } from '../../shared/render.js';
import { formatCode, commonTexts } from '../../shared/i18n.js';
import { agentScript, me, openPage } from '../shared/frame.js';
import { refreshOnEvents, refreshEvery } from '../shared/cache.js';
import { minutesTo } from '../shared/time-text.js';
import { allCodes } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('./sources.js').Code} Code */

const DIAL_MINUTES = 15;

/**
 * @param {Code} code
 * @param {number} index
 */
function card(code, index) {
  const isNow = code.from <= now();
  const left = code.due ? minutesTo(code.due) : Infinity;
  const isSoon = index === 0 && isNow && left < 60;
  return html`${
      index === 0
        ? agentScript(voice =>
            voice.codeScript(
              code.kind ? `${code.title}${commonTexts.comma}${commonTexts.codes[code.kind]}` : code.title,
              code.code,
            ),
          )
        : ''
    }
    <article class="card ${isSoon ? 'now' : index === 0 && isNow ? 'code' : ''}">
      ${
        isSoon
          ? html`<header class="head">
              <h2>${code.title}</h2>
              <p class="soft">${code.small}</p>
              ${countdownDial(left / DIAL_MINUTES, left, commonTexts.minutes)}
            </header>`
          : html`<h2>${code.title}<small>${code.small}</small></h2>`
      }
      ${code.kind ? html`<h3>${commonTexts.codes[code.kind]}</h3>` : ''}
      <p class="digits ${index === 0 && isNow ? '' : 'mid'} ${isNow ? '' : 'faded'}">
        ${/^\d{6}$/.test(code.code) ? formatCode(code.code) : code.code}
      </p>
      <a href=${code.path}>${texts.look}</a>
    </article>`;
}

openPage(
  () => {
    const pendingBefore = loading.uses;
    const codes = allCodes();
    const isLoading = loading.uses > pendingBefore;
    return {
      title: texts.codes,
      subtitle: texts.alsoOffline,
      tab: 'codes',
      aside: codes.length > 1 ? html`${codes.slice(1).map((code, index) => card(code, index + 1))}` : undefined,
      content: codes.length
        ? html`${codes.slice(0, 1).map(card)}`
        : isLoading
          ? html`<p class="ghost"></p>`
          : html`<div class="card empty">
              ${icon('key')}
              <p><b>${texts.nothing}</b></p>
              <p class="soft">${texts.nothingWhy}</p>
            </div>`,
    };
  },
  () => {
    if (!me.isAgent) refreshOnEvents(`resident:${me.id}`);
    refreshEvery(30_000);
    setInterval(redraw, 10_000);
  },
);
