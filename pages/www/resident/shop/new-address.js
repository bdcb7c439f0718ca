/// A new delivery address. A guest chooses only the place; the recipient is asked for at checkout.
import { AddressForm } from '../../shared/address-form/form.js';
import { texts } from '../../shared/address-form/texts.js';
import { city } from '../../shared/city.js';
import { loadDraft, saveDraft } from '../../shared/draft.js';
import { redraw, html, icon, live, nothing } from '../../shared/render.js';
import { formatPhone, readPhone } from '../../shared/phone.js';
import { cityCheck } from '../../shared/place/bounds.js';
import { errorMessage, UserError } from '../../shared/i18n.js';
import { loadStored } from '../offline.js';
import { goTo, routeParts, me } from '../shared/frame.js';
import { cachedGet } from '../shared/cache.js';
import { userPlace, setHome } from '../shared/place.js';
import { chooseDelivery, pieceCount, scope } from './basket.js';
import { currentAddress, savedAddresses, deliveryPlace, useAddress } from './addresses.js';
import { goToNextStep } from './steps.js';

/** @typedef {import('../shared/frame.js').View} View */

/**
 * The address forms by purpose, each created when it is first shown.
 * @type {Partial<Record<'place' | 'door', AddressForm>>}
 */
const forms = {};
/**
 * Only what the user has typed; the other fields show saved values.
 * @type {{name?: string, phone?: string}}
 */
let typed = loadDraft(`recipient ${me.id}`) ?? {};
let problem = '';
let isSaving = false;

const checkInCity = cityCheck();
const onChange = () => {
  problem = '';
};
const near = () => userPlace.point ?? scope.point ?? null;

/** The phone number of the last order, or else the resident's verified one. */
const savedPhone = () =>
  savedAddresses()[0]?.phone ??
  (me.isAgent ? loadStored(`phone ${me.id}`) : cachedGet(`/v1/users/${me.subject}`)?.phone) ??
  '';
const recipient = () => ({
  name: typed.name ?? savedAddresses()[0]?.name ?? me.name,
  phone: typed.phone ?? formatPhone(savedPhone()),
});

/**
 * @param {'name' | 'phone'} name
 * @param {string} type
 */
const field = (name, type) =>
  html`<label class="field"
    >${texts[name]}<input
      type=${type}
      name=${name}
      autocomplete=${me.isAgent ? 'off' : type === 'tel' ? 'tel' : 'name'}
      maxlength=${name === 'name' ? 80 : 24}
      .value=${live(recipient()[name])}
      @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) => {
        typed[name] = event.target.value;
        saveDraft(`recipient ${me.id}`, typed);
      }}
  /></label>`;

/**
 * @param {AddressForm} form
 * @param {{back: string, button: string, fields?: import('../../shared/render.js').Template, save: (address: import('../../shared/address-form/form.js').Address) => unknown}} page
 * @returns {View}
 */
function formView(form, { back, button, fields, save }) {
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    if (isSaving) return;
    isSaving = true;
    try {
      const address = form.confirm();
      checkInCity(address.point);
      await save(address);
      form.reset();
      delete forms.place;
      delete forms.door;
      problem = '';
    } catch (failure) {
      problem = errorMessage(failure);
    }
    isSaving = false;
    redraw();
  };
  return {
    title: form.isOnMap() ? texts.confirm : texts.choose,
    back,
    content: html`<form class="stack fill" novalidate @submit=${submit}>
      ${form.view(fields)}
      <p class="wrong" role="alert">${problem ? html`${icon('warn')}${problem}` : nothing}</p>
      ${form.isOnMap() ? html`<button class="go big end" ?disabled=${!form.point()}>${button}</button>` : nothing}
    </form>`,
  };
}

/**
 * The view that asks only for a place, to show what is delivered there. `#/place/home` returns to the home page.
 * @returns {View}
 */
export function placeView() {
  if (savedAddresses().length) return newAddressView(routeParts()[1] ?? 'shop');
  const back = routeParts()[1] === 'home' ? '/resident/' : '#/';
  return formView((forms.place ??= new AddressForm({ hasDetail: false, near, onChange })), {
    back: deliveryPlace() || scope.storeId || city.centre ? back : '/resident/',
    button: texts.deliverHere,
    save: address => {
      setHome(address);
      chooseDelivery();
      if (back === '#/') goTo('');
      else location.assign(back);
    },
  });
}

/**
 * @param {string} [from] `me`, `home` or `shop`: the page that opened the list of addresses
 * @returns {View}
 */
export function newAddressView(from) {
  if (!me.id) return placeView();
  from ||= routeParts()[0] === 'door' ? routeParts()[1] : '';
  const list = from ? `door/${from}` : 'door';
  const outside =
    from === 'me' ? '/resident/me/' : (deliveryPlace() || scope.storeId) && from !== 'home' ? '#/' : '/resident/';
  forms.door ??= new AddressForm({
    initial: currentAddress() ? undefined : deliveryPlace(),
    draft: `address ${me.id}`,
    near,
    onChange,
  });
  return formView(forms.door, {
    back: savedAddresses().length ? `#/${list}` : outside,
    button: texts.save,
    fields: html`<div class="pair">${field('name', 'text')}${field('phone', 'tel')}</div>`,
    save: async address => {
      const name = recipient().name.trim();
      if (!name) throw new UserError(texts.typeName);
      if (!recipient().phone.trim()) throw new UserError(texts.typePhone);
      const number = typed.phone === undefined && savedPhone() ? savedPhone() : await readPhone(recipient().phone);
      useAddress({ ...address, name, phone: number, note: '' });
      if (from !== 'me') chooseDelivery();
      saveDraft(`recipient ${me.id}`, null);
      typed = {};
      if (from === 'me') goTo(list);
      else if (from === 'home') location.assign('/resident/');
      else if (!from && pieceCount()) goToNextStep('door');
      else goTo('');
    },
  });
}
