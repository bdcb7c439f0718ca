/// The phone number that the pages show to people who need help.
import { ask, insist } from '../../shared/api.js';
import { refreshCity } from '../../shared/city.js';
import { askFor } from '../../shared/deed.js';
import { html } from '../../shared/draw.js';
import { fresh } from '../../shared/fresh.js';
import { reason, say } from '../../shared/words.js';
import { historyOf } from './history.js';
import { words } from './words.js';

/** @type {() => import('../../shared/fresh.js').Fresh<{phone?: string}>} */
const contact = fresh(() => ask('GET', '/v1/help-contact'), 60);

const changes = historyOf(words.helpPhone, '/v1/help-contact/changes',
  ({ oldPhone, newPhone }) => [{ label: words.helpPhone, before: oldPhone ?? words.none, after: newPhone ?? words.none }]);

/** A text field, because the service also accepts short numbers such as 12345. */
const edit = () => askFor({
  title: words.helpPhone, button: say.save, done: say.saved,
  fields: [{ name: 'phone', label: words.recipient.phone, hint: words.helpPhoneHint, value: contact().value?.phone, isOptional: true, max: 40 }],
  async run({ phone }) {
    await insist('PUT', '/v1/help-contact', { phone: phone || undefined });
    await Promise.allSettled([contact().look(), refreshCity()]);
  },
});

export function helpCard() {
  const { value, wrong } = contact();
  return html`<section class="card" aria-labelledby="help-phone"><h3 id="help-phone">${words.helpPhone}</h3>
    <p>${value ? value.phone ?? words.noHelpPhone : wrong ? reason(wrong) : words.checking}</p><p class="soft">${words.helpPhoneMeans}</p>
    <div class="row wrap"><button aria-label=${words.editOf(words.helpPhone)} ?disabled=${!value} @click=${edit}>${words.edit}</button>${changes()}</div></section>`;
}
