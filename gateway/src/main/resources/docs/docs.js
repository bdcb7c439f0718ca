/// The quick start at /docs and the downloads at /docs/sdk/. It fills in the example requests as far as possible, and adds a copy button to each.

/// The names of the OpenAPI documents: the whole API, each role's part, and each service's.
const DOCUMENTS = ['yike', 'platform', 'store', 'fleet', 'order-service', 'store-service', 'dispatch-service', 'identity-service', 'webhook-service', 'booking-service', 'recycling-service', 'city-service', 'operations', 'checkouts'];

// Redirects old links to an operation to the API reference.
if (location.hash.startsWith('#/')) location.replace(`/docs/reference${location.hash}`);

const root = document.documentElement;
const language = /** @type {HTMLButtonElement} */ (document.getElementById('language'));

function setLanguage(/** @type {boolean} */ chinese) {
  root.lang = chinese ? 'zh-CN' : 'en';
  language.textContent = chinese ? 'English' : '中文';
  language.lang = chinese ? 'en' : 'zh-CN';
  document.querySelectorAll('.copy').forEach(button => { button.textContent = chinese ? '复制' : 'Copy'; });
}

/** @param {string} tag @param {Record<string, string>} attributes @param {(string | Node)[]} content */
function element(tag, attributes, ...content) {
  const created = document.createElement(tag);
  Object.entries(attributes).forEach(([name, value]) => created.setAttribute(name, value));
  created.append(...content);
  return created;
}

document.querySelectorAll('.start li pre, .download pre').forEach(call => {
  const button = element('button', { type: 'button', class: 'copy' });
  button.addEventListener('click', () => {
    // Plain HTTP has no clipboard API, so the text is also selected for copying by hand.
    getSelection()?.selectAllChildren(call);
    navigator.clipboard?.writeText(call.textContent ?? '').then(() => { button.textContent = '✓'; }, () => {});
  });
  call.after(button);
});
document.getElementById('documents')?.append(...DOCUMENTS.map(name => element('a', { href: `/docs/contracts/${name}.yaml` }, `${name}.yaml`)));
language.addEventListener('click', () => {
  const chinese = root.lang === 'en';
  localStorage.setItem('language', chinese ? 'zh' : 'en');
  setLanguage(chinese);
});
setLanguage((localStorage.getItem('language') ?? navigator.language).startsWith('zh'));

/** @param {Record<string, string>} values */
function fill(values) {
  document.querySelectorAll('var').forEach(placeholder => {
    const value = values[placeholder.dataset.of ?? ''];
    if (value) placeholder.textContent = value;
  });
}
fill({ gateway: location.origin });

/** The examples are written for Shanghai; this puts in the currency, centre and a phone number of this city. */
async function localise(city) {
  const parsed = await fetch('/phone-numbers', { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify({ text: city.phoneExample }) });
  const phone = parsed.ok ? (await parsed.json()).e164 : undefined;
  for (const example of document.querySelectorAll('pre')) {
    const texts = document.createTreeWalker(example, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      texts.currentNode.data = texts.currentNode.data.replaceAll('"CNY"', `"${city.currency}"`)
        .replace(/\+86\d{11}/g, number => phone ?? number)
        .replace(/"lat": 31\.\d+, "lng": 121\.\d+/g, point => (city.centre ? `"lat": ${city.centre.lat.toFixed(4)}, "lng": ${city.centre.lng.toFixed(4)}` : point));
    }
  }
}

const [demo, events, city] = await Promise.all(['/docs/demo', '/docs/contracts/events', '/city.json'].map(async path => (await fetch(path)).json()));
fill({ ...demo, platformArguments: demo.platform?.replace(':', ' ') });
document.querySelector('#demo pre')?.append(demo.details ?? '');
const isLocal = Object.keys(demo).length > 0;
if (!isLocal) await localise(city);
for (const [id, isShown] of /** @type {const} */ ([['local', isLocal], ['yours', !isLocal], ['demo', Boolean(demo.details)]])) document.getElementById(id)?.toggleAttribute('hidden', !isShown);
document.getElementById('types')?.append(...events.items.map((/** @type {{type: string, description: string, toldTo: string[], schema: string}} */ event) =>
  element('tr', {}, element('td', {}, element('a', { href: event.schema }, element('code', {}, event.type)), element('small', {}, event.description)), element('td', {}, event.toldTo.join(', ')))));
root.dataset.ready = 'yes';
