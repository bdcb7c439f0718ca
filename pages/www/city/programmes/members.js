/// The members of a programme: the list, one member, and their cards.
import { navigate, viewLink, urlState } from '../../shared/url-state.js';
import { requestWithRetry } from '../../shared/api.js';
import { city } from '../../shared/city.js';
import { openFormDialog } from '../../shared/forms.js';
import { html, icon, live, nothing, repeat } from '../../shared/render.js';
import { formatMoney, commonTexts } from '../../shared/i18n.js';
import { queueImport } from '../../shared/lazy.js';
import { loadingOrError } from '../parts.js';
import { settledText } from '../settled.js';
import { cardsPart, printedCard } from './cards.js';
import { importButton, importPart } from './import.js';
import { membersOf, reloadMembers, memberFilter } from './sources.js';
import { texts } from './texts.js';

/** @typedef {import('../../types.js').Programme} Programme */
/** @typedef {import('../../types.js').ProgrammeMember} Member */

/**
 * @param {Programme} programme
 * @param {Member} [member]
 */
function memberForm({ programmeId }, member) {
  openFormDialog({
    title: member?.name ?? texts.addMember,
    button: commonTexts.save,
    successText: commonTexts.saved,
    fields: [
      { name: 'name', label: texts.memberName, value: member?.name, max: 100 },
      { name: 'subsidy', label: texts.subsidy, kind: 'money', value: member?.subsidy.amount, isOptional: true },
      { name: 'reference', label: texts.reference, value: member?.reference, max: 64, isOptional: true },
      {
        name: 'phone',
        label: texts.phone,
        hint: texts.phoneMeans,
        kind: 'tel',
        value: member?.phone,
        isOptional: true,
      },
      {
        name: 'household',
        label: texts.household,
        hint: texts.householdMeans,
        value: member?.household,
        max: 100,
        isOptional: true,
      },
      { name: 'first', label: texts.first, hint: texts.firstMeans, kind: 'tick', value: member?.first },
    ],
    run: async ({ name, subsidy, reference, phone, household, first }) => {
      const body = {
        name,
        subsidy: { amount: Number(subsidy || 0), currency: city.currency },
        reference: reference || undefined,
        phone: phone || undefined,
        household: household || undefined,
        first: Boolean(first),
      };
      const saved = await (member
        ? requestWithRetry('PUT', `/v1/programmes/${programmeId}/members/${member.residentId}`, body)
        : requestWithRetry('POST', `/v1/programmes/${programmeId}/members`, body));
      await reloadMembers(programmeId);
      navigate(viewLink({ member: saved.residentId }), Boolean(member));
    },
  });
}

/** @param {Member} member */
const details = member =>
  [
    member.reference,
    member.household,
    member.subsidy.amount && formatMoney(member.subsidy),
    member.first && texts.first,
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {Member} member */
const state = member =>
  html`<span class="chip ${member.removedAt ? 'off' : ''}"
    >${member.removedAt ? texts.removed : member.hasAccount ? texts.hasAccount : texts.cardOnly}</span
  >`;

/**
 * Renders one member. It includes data export and erasure, which a member without an account cannot request.
 * @param {Programme} programme
 * @param {Member} member
 */
function memberPart(programme, member) {
  const { programmeId } = programme;
  const { residentId } = member;
  /**
   * @param {string} label
   * @param {string} consequence
   * @param {() => Promise<unknown>} run
   */
  const confirmed = (label, consequence, run) =>
    html`<button
      @click=${() =>
        openFormDialog({
          title: texts.actionOn(label, member.name),
          text: () => html`<p>${consequence}</p>`,
          button: label,
          isDestructive: true,
          successText: commonTexts.saved,
          run: () => run().then(() => reloadMembers(programmeId)),
        })}
    >
      ${label}
    </button>`;
  const erase = async () =>
    (await queueImport(() => import('../residents/privacy.js'))).confirmErasure(
      residentId,
      { title: texts.actionOn(texts.erase, member.name), means: texts.eraseMeans, successText: texts.erasing },
      () => reloadMembers(programmeId),
    );
  return html`<section class="card">
    <div class="row">
      <a class="button plain square" href=${viewLink({ member: '' })} aria-label=${texts.sections.members}
        >${icon('back')}</a
      >
      <h3 class="grow">${member.name}<small>${details(member)}</small></h3>
      ${state(member)}
    </div>
    ${member.card ? printedCard(programme, member) : nothing}
    <div class="pair">
      <button @click=${() => memberForm(programme, member)}>${member.removedAt ? texts.addAgain : texts.edit}</button>
      ${
        member.removedAt
          ? nothing
          : html`<a class="button" href=${viewLink({ print: 'cards' })}>${texts.printCards(1)}</a> ${confirmed(
                texts.replaceCard,
                texts.replaceMeans,
                () => requestWithRetry('POST', `/v1/programmes/${programmeId}/members/${residentId}/card`),
              )}
              ${confirmed(texts.remove, texts.removeMeans, () =>
                requestWithRetry('DELETE', `/v1/programmes/${programmeId}/members/${residentId}`),
              )}`
      }
      ${
        member.hasAccount
          ? nothing
          : html`<a class="button" href="/v1/residents/${residentId}/export" download>${texts.exportData}</a>
              <button @click=${erase}>${texts.erase}</button>`
      }
    </div>
  </section>`;
}

const names = new Intl.Collator(commonTexts.language, { numeric: true });

const settled = settledText();

/**
 * Sorts current members first, then by name.
 * @param {Member[]} members
 */
const byName = members =>
  [...members].sort((one, other) => Number(!one.card) - Number(!other.card) || names.compare(one.name, other.name));

/** @param {Programme} programme */
export function membersSection(programme) {
  const { member = '', search = '', print } = urlState();
  const filter = memberFilter({ member, search: settled(search) });
  const { source, items, more } = membersOf(programme.programmeId, filter);
  const isLong = Boolean(source.value?.nextCursor);
  // A long list keeps the service's order, so that more members appear at its end.
  const found = isLong ? items : byName(items);
  const current = found.filter(each => each.card);
  const open = found.find(each => each.residentId === member);
  if ((print || member) && !source.value) return loadingOrError(source);
  if (print) return cardsPart(programme, open ? [open] : items, isLong, filter);
  if (open) return memberPart(programme, open);
  return html`<div class="row wrap">
      <button @click=${() => memberForm(programme)}>${icon('plus')}${texts.addMember}</button>${importButton(programme)}
      ${
        current.length
          ? html`<a class="button" href=${viewLink({ print: 'cards' })}
              >${icon('card')}${isLong ? texts.chooseCards : texts.printCards(current.length)}</a
            >`
          : nothing
      }
    </div>
    ${importPart()}
    <label class="find"
      >${icon('search')}<input
        type="search"
        maxlength="100"
        aria-label=${texts.findMember}
        placeholder=${texts.findMember}
        .value=${live(search)}
        @input=${(/** @type {Event & {target: HTMLInputElement}} */ event) =>
          navigate(viewLink({ search: event.target.value }), true)}
    /></label>
    ${
      !source.value
        ? loadingOrError(source)
        : found.length
          ? html`<ul class="card list" aria-label=${isLong ? texts.sections.members : texts.members(current.length)}>
              ${repeat(
                found,
                each => each.residentId,
                each =>
                  html` <li>
                    <span class="grow"
                      ><a href=${viewLink({ member: each.residentId })}>${each.name}</a
                      ><small>${details(each)}</small></span
                    >${state(each)}
                  </li>`,
              )}
            </ul>`
          : html`<div class="card empty">
              ${icon('people')}
              <p><b>${texts.noMembers}</b></p>
              <p class="soft">${texts.columns}</p>
            </div>`
    }
    ${more}`;
}
