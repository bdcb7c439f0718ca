/// The pages of the simulated devices: `/keypad` is the vending machine, and `/bin` any recycling bin.
import { language } from '/0/shared/i18n.js';
import { languageSwitch } from '/0/shared/languages.js';
import { nameOf } from '/0/shared/names.js';
import { html, icon, nothing, redraw, setTitle, showPage } from '/0/shared/render.js';
import { weight } from '/0/shared/weights.js';
import { binPanel } from './bin.js';
import { operate, texts } from './demo.js';
import { keypad } from './keypad.js';

const GRAMS = [500, 2000, 5000];
const words = texts.devices;
const isBin = location.pathname === '/bin';
const title = isBin ? texts.bin : texts.machine;

const state = { display: words.enterCollectionCode, jams: false, bins: [], binId: '', grams: GRAMS[1] };

function update(change) {
  Object.assign(state, change);
  redraw();
}

const showFailure = failure => update({ display: words.outOfOrder(failure.message) });

const dispense = code =>
  operate('machine/enter', { code, jams: state.jams }).then(
    ({ outcome, pieces, ordered }) => update({ display: words.outcomes[outcome](pieces, ordered) }),
    showFailure,
  );

const machine = () =>
  html`<section class="machine">
      <p class="display" role="status">${state.display}</p>
      ${keypad(words.collectionCode, dispense)}
    </section>
    <label class="tick"
      ><input type="checkbox" @change=${({ target }) => update({ jams: target.checked })} /><span
        >${words.jams}</span
      ></label
    >
    <small>${words.machineMeans}</small>`;

const weightChoice = () =>
  html`<fieldset class="row wrap">
    <legend>${words.howMuch}</legend>
    ${GRAMS.map(
      grams =>
        html`<label class="pick"
          ><input type="radio" name="grams" .checked=${grams === state.grams} @change=${() => update({ grams })} /><span
            >${weight(grams)}</span
          ></label
        >`,
    )}
  </fieldset>`;

function bin() {
  const shown = state.bins.find(each => each.binId === state.binId);
  if (!shown) return nothing;
  const onChange = next => update({ bins: state.bins.map(each => (each.binId === next.binId ? next : each)) });
  return html`<label class="field"
      >${words.whichBin}<select @change=${({ target }) => update({ binId: target.value })}>
        ${state.bins.map(
          each =>
            html`<option value=${each.binId} .selected=${each === shown}>
              ${nameOf(each)} · ${words.materials[each.material]}
            </option>`,
        )}
      </select></label
    >
    ${binPanel(shown, { grams: state.grams, weighed: shown.weighed, weightChoice: weightChoice(), onChange })}
    <small>${words.binMeans}</small>`;
}

setTitle(title);
showPage(
  () =>
    html`<header class="bar">
        <a class="button plain square" href="/?lang=${language}" aria-label=${texts.backToDemo}>${icon('back')}</a>
        <h1>${title}</h1>
        ${languageSwitch()}
      </header>
      <main>${isBin ? bin() : machine()}</main>`,
);
if (isBin) {
  const bins = await (await fetch('/devices/bins')).json();
  const query = new URLSearchParams(location.search);
  const linked = bins.find(each => each.pointId === query.get('point') && each.material === query.get('material'));
  update({ bins, binId: (linked ?? bins[0]).binId });
} else operate('machine/connect').catch(showFailure);
setTimeout(() => document.querySelector('.keypad')?.focus({ preventScroll: true }));
