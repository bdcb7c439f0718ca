/// The accounts of a fleet's couriers, below a summary of the fleet's own.
import { ORDERS, viewer } from '../city/accounts/ledgers.js';
import { courierRow, partyLink, partyPage } from '../city/accounts/party.js';
import { reverseButton } from '../city/accounts/record.js';
import { texts as accountTexts } from '../city/accounts/texts.js';
import { urlState, viewLink } from '../shared/url-state.js';
import { html, icon, nothing, repeat } from '../shared/render.js';
import { pagedBy } from '../shared/statement/paged.js';
import { billRow, card, kindName, loadingNote } from '../shared/statement/parts.js';
import { accountOf, amountDue, transferRow } from '../shared/statement/statement.js';
import { texts as statementTexts } from '../shared/statement/texts.js';
import { formatMoney } from '../shared/i18n.js';
import { pageOf } from '../shared/lists.js';
import { texts } from './texts.js';

const accountLists = pagedBy((/** @type {import('../shared/statement/types.js').Account} */ account) => account.party);
const transferLists = pagedBy((/** @type {import('../shared/statement/types.js').Transfer} */ each) => each.transferId);
const accounts = () => accountLists(pageOf('/v1/accounts', 50));
const transfers = () => transferLists(pageOf('/v1/transfers', 10));
const reload = () => Promise.all([accounts().reload(), transfers().reload()]);

/** @param {string} party */
function head(party) {
  const source = accountOf(`/v1/accounts/${party}`);
  const account = source.value;
  return html`${loadingNote(source)}${
      account
        ? card(
            texts.withCity,
            html`<dl class="bill">
              ${billRow(...amountDue(account))}
              ${account.cashHeld ? billRow(statementTexts.cashHeld, formatMoney(account.cashHeld)) : nothing}
            </dl>`,
            html`<a href=${viewLink({ party })}>${texts.statement}</a>`,
          )
        : nothing
    }
    <h2>${texts.couriers}<small>${texts.couriersMean}</small></h2>`;
}

function couriersCard() {
  const { source, items, more } = accounts();
  return html`${loadingNote(source)}${
    items.length
      ? html`<ul class="card list tasks" aria-label=${accountTexts.title}>
          ${repeat(
            items,
            account => account.party,
            account => courierRow(account, reload),
          )}
        </ul>`
      : source.value
        ? html`<div class="card empty">
            ${icon('check')}
            <p><b>${accountTexts.settled}</b></p>
            <p class="soft">${accountTexts.settledYet}</p>
          </div>`
        : nothing
  }${more}`;
}

function transfersCard() {
  const { source, items, more } = transfers();
  return card(
    accountTexts.recent,
    html`${loadingNote(source)}${
      items.length
        ? html`<ul class="list tasks">
            ${items.map(transfer =>
              transferRow(
                transfer,
                partyLink(transfer.party, ORDERS),
                reverseButton(transfer, ORDERS, reload),
                kindName(transfer.kind),
              ),
            )}
          </ul>`
        : source.value
          ? html`<p class="soft">${statementTexts.noTransfers}</p>`
          : nothing
    }${more}`,
  );
}

/** @param {string} fleet the fleet's party */
export function fleetAccounts(fleet) {
  viewer.fleet = fleet;
  const { party } = urlState();
  return party
    ? partyPage(party, reload)
    : html`<main>
        ${head(fleet)}
        <div class="halves">
          <div class="stack">${couriersCard()}</div>
          ${transfersCard()}
        </div>
      </main>`;
}
