/// A tour's events on the bus: the main ones as arrows between the services, and all of them in a dialog. A tour's
/// `bus` has the services as `lanes`, and each `main` event with the service that publishes it and one that acts on it.
import { html, modal, nothing, redraw, svg } from '/0/shared/render.js';
import { texts } from './demo.js';

const LANE_HEIGHT = 34;

/** The id of the event that is unfolded in the dialog; empty for none, and null while the dialog is closed. */
let opened = null;

function open(id) {
  opened = id;
  redraw();
}

const typeOf = event => event.type.replace(/\.v\d+$/, '');
const inOrder = events => [...events].sort((a, b) => Date.parse(a.time) - Date.parse(b.time));

function sinceFirst(event, events) {
  const seconds = (Date.parse(event.time) - Math.min(...events.map(each => Date.parse(each.time)))) / 1000;
  return texts.seconds(seconds.toFixed(seconds < 10 ? 1 : 0));
}

function arrow(lanes, from, to = from) {
  const yOf = lane => (lanes.indexOf(lane) + 0.5) * LANE_HEIGHT;
  const down = Math.sign(yOf(to) - yOf(from));
  const tip = yOf(to) - 2 * down;
  return html`<svg aria-hidden="true">
    ${lanes.map(lane => svg`<line x2="100%" y1=${yOf(lane)} y2=${yOf(lane)}></line>`)}
    <svg x="50%">
      <path class="shaft" d="M0 ${yOf(from)}V${tip}"></path>
      ${down ? svg`<path d="M-5 ${tip - 6 * down}L0 ${tip}L5 ${tip - 6 * down}"></path>` : nothing}
      <circle cy=${yOf(from)} r="5"></circle>
    </svg>
  </svg>`;
}

function column(lanes, [type, from, to], events, newest) {
  const event = events.filter(each => typeOf(each) === type).pop();
  const [subject, name] = type.split('.');
  return html`<li class=${event ? '' : 'next'} aria-current=${event && event === newest ? 'true' : nothing}>
    <button ?disabled=${!event} @click=${() => open(event.id)}>
      ${arrow(lanes, from, to)}<span class="type">${subject}.<b>${name}</b></span
      ><small class="hop">${from}-service${to ? ` → ${to}-service` : ''}</small
      ><time>${event ? sinceFirst(event, events) : ''}</time>
    </button>
  </li>`;
}

const newestOf = (main, events) =>
  inOrder(events)
    .filter(event => main.some(([type]) => type === typeOf(event)))
    .pop();

export const busCard = ({ lanes, main }, title, events) =>
  html`<section class="card" id="bus">
    <div class="title">
      <h2>${title}</h2>
      ${
        events.length
          ? html`<button class="plain live-dot" @click=${() => open('')}>${texts.allEvents(events.length)}</button>`
          : html`<small>${texts.busMeans}</small>`
      }
    </div>
    <div class="bus">
      <ul class="lanes">
        ${lanes.map(lane => html`<li><span>${lane}-service</span></li>`)}
      </ul>
      <ol class="events">
        ${main.map(each => column(lanes, each, events, newestOf(main, events)))}
      </ol>
    </div>
  </section>`;

/** On a phone, the newest event, as a link to the others. */
export function newestEventLink({ main }, events) {
  const event = newestOf(main, events);
  return event
    ? html`<a class="latest row live-dot" href="#bus"
        ><b class="grow">${typeOf(event)}</b><small>${sinceFirst(event, events)}</small></a
      >`
    : nothing;
}

export const eventsDialog = (title, events) =>
  opened === null
    ? nothing
    : modal(
        title,
        html`<ol class="all-events">
          ${inOrder(events).map(
            event =>
              html`<li>
                <details ?open=${event.id === opened}>
                  <summary><b>${event.type}</b> <small>${event.source} · ${sinceFirst(event, events)}</small></summary>
                  <pre tabindex="0">${JSON.stringify(event, null, 2)}</pre>
                </details>
              </li>`,
          )}
        </ol>`,
        () => open(null),
      );
