/// Creates an invitation for each imported branch or courier, and offers the links as one file.
import { requestWithRetry } from '../api.js';
import { download, toCsv } from '../csv.js';
import { errorMessage, formatDay, localDate } from '../i18n.js';
import { html, icon, nothing, redraw } from '../render.js';
import { fetchAll } from '../lists.js';
import { texts } from './texts.js';

/**
 * @typedef {object} Invitee
 * @property {string} party
 * @property {string} name
 * @property {string} detail the branch's number or the courier's phone
 * @property {boolean} isNew
 */

const AT_ONCE = 3;

/** @param {string} party */
const hasLogin = async party =>
  (await fetchAll(`/v1/memberships?party=${encodeURIComponent(party)}`)).some(each => each.subjectKind === 'user');

export class Links {
  /**
   * @param {'store' | 'courier'} role
   * @param {Invitee[]} invitees
   * @param {[string, string]} headings of the name and the detail
   */
  constructor(role, invitees, headings) {
    this.role = role;
    this.invitees = invitees;
    this.headings = headings;
    this.wanted = invitees.filter(each => each.isNew);
    /** @type {Map<Invitee, {link: string, expiresAt: string}>} */
    this.created = new Map();
    /** @type {Set<Invitee>} */
    this.withLogin = new Set();
    this.isRunning = false;
    this.isClosed = false;
    this.savedCount = 0;
    this.message = '';
  }

  /** Creates the links that are still missing. */
  async create() {
    Object.assign(this, { isRunning: true, message: '' });
    redraw();
    const missing = this.wanted.filter(each => !this.created.has(each));
    const work = async () => {
      for (let next = missing.shift(); next && !this.message; next = missing.shift()) {
        try {
          if (!next.isNew && (await hasLogin(next.party))) {
            this.withLogin.add(next);
            continue;
          }
          const invitation = { role: this.role, party: next.party, label: next.name };
          this.created.set(next, await requestWithRetry('POST', '/v1/invitations', invitation));
        } catch (failure) {
          this.message = errorMessage(failure);
        }
        redraw();
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
    this.isRunning = false;
    if (this.isClosed) this.close();
    redraw();
  }

  /** Downloads the links that would be lost, because they cannot be shown again. */
  close() {
    this.isClosed = true;
    if (!this.isRunning && this.created.size > this.savedCount) this.save();
  }

  save() {
    this.savedCount = this.created.size;
    const rows = this.invitees.flatMap(each => {
      const invitation = this.created.get(each);
      return invitation ? [[each.name, each.detail, invitation.link, localDate(invitation.expiresAt)]] : [];
    });
    download(`${this.role}-invitations.csv`, toCsv([[...this.headings, texts.link, texts.validUntil], ...rows]));
  }

  view() {
    const { created, wanted, withLogin, invitees } = this;
    if (this.isRunning)
      return html`<p role="status">${texts.creating(created.size + withLogin.size, wanted.length)}</p>`;
    const [first] = created.values();
    const inviteAll = () => {
      this.wanted = invitees;
      return this.create();
    };
    return html`${
      first
        ? html`<p>${texts.linksMean(formatDay(localDate(first.expiresAt)))}</p>
            <button class="go big" @click=${() => this.save()}>${icon('down')}${texts.download(created.size)}</button>`
        : nothing
    }
    ${
      this.message
        ? html`<p class="wrong" role="alert">${this.message}</p>
            <button @click=${() => this.create()}>${texts.tryAgain}</button>`
        : nothing
    }
    ${withLogin.size ? html`<p>${texts.haveLogin(withLogin.size)}</p>` : nothing}
    ${wanted.length < invitees.length ? html`<button @click=${inviteAll}>${texts.inviteKnown(invitees.length - wanted.length)}</button>` : nothing}`;
  }
}
