/// Webhook endpoints: their URLs, event types and signing secrets.
import { requestWithRetry, sendRequest } from '../shared/api.js';
import { viewLink } from '../shared/url-state.js';
import { copyableText } from '../shared/copy.js';
import { openFormDialog, isRunning, runAction } from '../shared/forms.js';
import { html, icon, nothing, repeat } from '../shared/render.js';
import { commonTexts, UserError } from '../shared/i18n.js';
import { endpoints, eventTypes, endpointName, platform } from './platform.js';
import { failingNotes } from './records.js';
import { samples } from './signature.js';
import { timestamp } from './time.js';
import { texts } from './texts.js';

/** @typedef {import('../types.js').Endpoint} Endpoint */

const OVERLAPS = /** @type {const} */ (['0', '3600', '86400', '604800']);

/**
 * @param {string} secret
 * @param {string} more
 */
const showSecret = (secret, more) =>
  openFormDialog({
    title: texts.newSecret,
    text: () =>
      html`<p>${texts.secretOnce} ${more}</p>
        ${copyableText(texts.secret, secret)}`,
    button: texts.haveIt,
    run: async () => {},
  });

/** The form lists the event families, so it must not open before they are known. */
const isLoadingTypes = () => !eventTypes().value && !eventTypes().error;

/** The event families that a platform can receive. Single types can be typed in. */
const eventFamilies = () => [
  ...new Set(
    (eventTypes().value ?? [])
      .filter(each => each.toldTo.includes('platform'))
      .map(each => `${each.type.split('.')[0]}.*`),
  ),
];

/**
 * @param {Endpoint} [endpoint]
 * @returns {import('../shared/forms.js').Field[]}
 */
const fields = endpoint => [
  { name: 'url', label: texts.address, value: endpoint?.url, max: 2000, hint: texts.onlyHttps },
  ...eventFamilies().map(family => ({
    name: family,
    label: family,
    kind: /** @type {const} */ ('tick'),
    value: endpoint
      ? endpoint.types.includes(family) || endpoint.types.includes('*')
      : ['order.*', 'delivery.*'].includes(family),
  })),
  {
    name: 'more',
    label: texts.alsoTypes,
    value: endpoint?.types.filter(type => type !== '*' && !eventFamilies().includes(type)).join(', '),
    isOptional: true,
    hint: texts.alsoTypesMeans,
  },
  { name: 'description', label: texts.description, value: endpoint?.description, isOptional: true, max: 200 },
];

/** @param {import('../shared/forms.js').FormValues} answers */
function endpointFields(answers) {
  const { url = '', more = '', description } = answers;
  const types = [...eventFamilies().filter(family => answers[family]), ...more.split(/[\s,，]+/).filter(Boolean)];
  if (!/^https?:\/\/\S+$/i.test(url)) throw new UserError(texts.badAddress);
  if (!types.length) throw new UserError(texts.chooseType);
  return { url, types, description: description || undefined };
}

const add = () =>
  openFormDialog({
    title: texts.newEndpoint,
    fields: fields(),
    button: texts.addIt,
    run: async answers => {
      const created = await requestWithRetry('POST', '/v1/webhook-endpoints', {
        party: platform.feed,
        ...endpointFields(answers),
      });
      await endpoints().reload();
      queueMicrotask(() => showSecret(created.secret, ''));
    },
  });

/** @param {Endpoint} endpoint */
async function edit(endpoint) {
  const response = await sendRequest('GET', `/v1/webhook-endpoints/${endpoint.endpointId}`);
  const match = response.headers.get('ETag') ?? '';
  openFormDialog({
    title: endpointName(endpoint.url),
    fields: fields(await response.json()),
    button: commonTexts.save,
    successText: commonTexts.saved,
    run: answers =>
      requestWithRetry('PUT', `/v1/webhook-endpoints/${endpoint.endpointId}`, endpointFields(answers), { match }).then(
        endpoints().reload,
      ),
  });
}

/** @param {Endpoint} endpoint */
const rotateSecret = endpoint =>
  openFormDialog({
    title: texts.newSecret,
    text: () => html`<p>${texts.newSecretMeans}</p>`,
    button: texts.newSecret,
    fields: [
      {
        name: 'overlap',
        label: texts.oldLasts,
        kind: 'choice',
        value: '86400',
        options: OVERLAPS.map(each => /** @type {const} */ ([each, texts.overlaps[each]])),
      },
    ],
    run: async ({ overlap }) => {
      const created = await requestWithRetry('POST', `/v1/webhook-endpoints/${endpoint.endpointId}/secrets`, {
        overlapSeconds: Number(overlap),
      });
      await endpoints().reload();
      queueMicrotask(() => showSecret(created.secret, texts.oldEnds(timestamp(created.formerEndAt))));
    },
  });

/** @param {Endpoint} endpoint */
const remove = endpoint =>
  openFormDialog({
    title: texts.remove,
    text: () => html`<p>${texts.removeMeans(endpointName(endpoint.url))}</p>`,
    button: texts.remove,
    isDestructive: true,
    successText: texts.isRemoved,
    run: () => requestWithRetry('DELETE', `/v1/webhook-endpoints/${endpoint.endpointId}`).then(endpoints().reload),
  });

/** @param {Endpoint} endpoint */
function card(endpoint) {
  const id = endpoint.endpointId;
  const isActive = endpoint.state === 'active';
  const pause = () => requestWithRetry('POST', `/v1/webhook-endpoints/${id}/pause`).then(endpoints().reload);
  const resume = () => requestWithRetry('POST', `/v1/webhook-endpoints/${id}/resume`).then(endpoints().reload);
  const test = () => requestWithRetry('POST', `/v1/webhook-endpoints/${id}/test`);
  return html`<li class="card">
    <div class="row wrap">
      <h2 class="grow">
        ${endpointName(endpoint.url)}<small><code>${endpoint.url}</code></small>
      </h2>
      <span class="chip ${isActive && !endpoint.failingSince ? '' : 'hot'}"
        >${endpoint.failingSince && isActive ? texts.fails : texts.endpointStates[endpoint.state]}</span
      >
    </div>
    ${endpoint.description ? html`<p>${endpoint.description}</p>` : nothing}
    <p class="row wrap">${endpoint.types.map(type => html`<span class="chip off">${type}</span>`)}</p>
    <p class="soft">
      ${[...endpoint.secrets]
        .sort((a, b) => b.number - a.number)
        .map(each =>
          each.endsAt
            ? texts.secretUntil(each.number, timestamp(each.endsAt))
            : texts.secretSince(each.number, timestamp(each.createdAt)),
        )
        .join(texts.comma)}
    </p>
    <div class="row wrap">
      <button
        class=${isActive ? '' : 'go'}
        ?disabled=${isRunning(`state ${id}`)}
        @click=${() => runAction(`state ${id}`, isActive ? pause : resume, isActive ? texts.isPaused : texts.isResumed)}
      >
        ${isActive ? texts.pause : texts.resume}
      </button>
      <button
        ?disabled=${isRunning(`test ${id}`) || endpoint.state === 'disabled'}
        @click=${() => runAction(`test ${id}`, test, texts.testSent)}
      >
        ${icon('send')}${texts.sendTest}
      </button>
      <a class="button" href=${viewLink({ view: '', endpoint: id }, {})}>${texts.itsRecords}</a>
      <button @click=${() => rotateSecret(endpoint)}>${icon('key')}${texts.newSecret}</button>
      <button ?disabled=${isLoadingTypes()} @click=${() => runAction(`edit ${id}`, () => edit(endpoint))}>
        ${texts.change}
      </button>
      <button class="plain" @click=${() => remove(endpoint)}>${texts.remove}</button>
    </div>
  </li>`;
}

export function endpointsPage() {
  const { value } = endpoints();
  return html`<main>
    ${failingNotes()}
    <div class="row wrap">
      <p class="grow soft">${texts.endpointsAre}</p>
      <button class="go" ?disabled=${isLoadingTypes()} @click=${add}>${icon('plus')}${texts.newEndpoint}</button>
    </div>
    ${
      value?.length
        ? html`<ul class="stack">
            ${repeat(value, endpoint => endpoint.endpointId, card)}
          </ul>`
        : value
          ? html`<div class="card empty">
              ${icon('way')}
              <p><b>${texts.noEndpoints}</b></p>
              <p class="soft">${texts.noEndpointYet}</p>
            </div>`
          : html`<div class="card"><p class="ghost"></p></div>`
    }
    ${samples()}
  </main>`;
}
