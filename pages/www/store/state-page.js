/// The page that sets the store to busy, paused or closed, and for how long.
import { now } from '../shared/api.js';
import { countdownDial, redraw, html, icon, nothing, showToast } from '../shared/render.js';
import { formatEnd, unlessToday } from '../shared/end-time.js';
import { errorMessage, commonTexts } from '../shared/i18n.js';
import { stateName } from './availability.js';
import { changeAvailability, secondsTo, storeState } from './store-state.js';
import { texts } from './texts.js';

const STATES = /** @type {const} */ (['busy', 'paused', 'closed']);
const MINUTES = [15, 30, 60, 0];

/** @type {typeof STATES[number]} */
let chosenState = 'paused';
let minutes = 15;

/** @param {{state: string, until?: string}} change */
async function saveAvailability(change) {
  try {
    await changeAvailability(change);
    location.hash = '#/';
  } catch (failure) {
    showToast(errorMessage(failure));
  }
}

const apply = () =>
  saveAvailability({
    state: chosenState,
    until: minutes ? new Date(now() + minutes * 60_000).toISOString() : undefined,
  });

export function statePage() {
  const availability = storeState.availability;
  if (availability?.standing)
    return html`<main class="narrow">
      <section class="card now">
        <h2>${stateName()}</h2>
        <p>${availability.standingReason}</p>
        <p class="soft">${texts.askOperator}</p>
      </section>
    </main>`;
  const minutesLeft = Math.max(0, Math.ceil(secondsTo(availability?.until) / 60));
  const accepted = (storeState.offers ?? []).filter(offer => offer.state === 'accepted').length;
  return html`<main class="narrow">
    ${
      availability && availability.state !== 'open'
        ? html`<section class="card now" aria-labelledby="state">
            <header class="head">
              <h2 id="state">${texts.states[availability.state]}</h2>
              <p>
                ${availability.until ? texts.opensByItself(formatEnd(availability.until, unlessToday)) : texts.untilYouOpen}
              </p>
              ${
                availability.until
                  ? countdownDial(
                      minutesLeft / 15,
                      minutesLeft < 100 ? minutesLeft : '···',
                      minutesLeft < 100 ? commonTexts.minutes : '',
                    )
                  : nothing
              }
            </header>
            <button class="go big" @click=${() => saveAvailability({ state: 'open' })}>${texts.openNow}</button>
          </section>`
        : html`<section class="card">
            <h2>${stateName()}<small>${availability?.openNow ? texts.ordersRing : texts.opensByHours}</small></h2>
          </section>`
    }
    <section class="card" aria-labelledby="change">
      <h2 id="change">${texts.changeTo}</h2>
      <fieldset class="stack">
        <legend class="sr">${texts.changeTo}</legend>
        ${STATES.map(
          state =>
            html`<label class="pick line"
              ><input
                type="radio"
                name="state"
                .checked=${chosenState === state}
                @change=${() => {
                  chosenState = state;
                  redraw();
                }}
              /><span
                ><b class="grow">${texts.states[state]}<small>${texts.stateMeans[state]}</small></b></span
              ></label
            >`,
        )}
      </fieldset>
      <fieldset class="row wrap">
        <legend class="soft">${texts.howLong}</legend>
        ${MINUTES.map(
          each =>
            html`<label class="pick"
              ><input
                type="radio"
                name="until"
                .checked=${minutes === each}
                @change=${() => {
                  minutes = each;
                  redraw();
                }}
              /><span>${commonTexts.forTime(each)}</span></label
            >`,
        )}
      </fieldset>
      <button @click=${apply}>${texts.doChange(texts.states[chosenState])}</button>
    </section>
    ${
      accepted
        ? html`<p class="note">
            ${icon('bag')}<span>${texts.stillToPack(accepted)}</span><a href="#/">${texts.packThem}</a>
          </p>`
        : nothing
    }
  </main>`;
}
