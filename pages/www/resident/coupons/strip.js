/// The coupons on Home and in the shop: one strip with the best one, which opens the list of all.
import { offerText } from '../../shared/coupons/terms.js';
import { html, nothing } from '../../shared/render.js';
import { loadStyles } from '../../shared/styles.js';
import '../shop/sheet-styles.js';
import { openSheet, sheetOf, sheetWithClose } from '../shop/sheets.js';
import { isLoadingCoupons } from './mine.js';
import { canTake, couponOf, offerAction, offerList, wasTried } from './offers.js';
import { texts } from './texts.js';

await loadStyles(new URL('strip.css', import.meta.url));

const showAll = () => openSheet('coupons');

/**
 * Shows the largest coupon that is not yet taken. One that was just taken stays, so a second tap takes no other.
 * @param {import('../../types.js').Campaign[]} campaigns
 */
export function offerStrip(campaigns) {
  const offers = campaigns
    .filter(each => canTake(each) || wasTried(each) || couponOf(each)?.state === 'available')
    .sort((one, other) => other.amount.amount - one.amount.amount);
  const best = offers.find(each => canTake(each) || wasTried(each)) ?? offers[0];
  if (!best || isLoadingCoupons()) return nothing;
  return html`<div class="coupon-strip">
      <button class="grow" aria-haspopup="dialog" @click=${showAll}>
        <span
          ><b>${offerText(best)}</b> ·
          ${offers.length > 1 ? texts.moreCoupons(offers.length - 1) : texts.conditions}</span
        ></button
      >${offerAction(best, { logInText: texts.take, onRefusal: showAll })}
    </div>
    ${
      sheetOf('coupons')
        ? sheetWithClose(
            texts.coupons,
            html`<h2>${texts.coupons}</h2>
              ${offerList(offers, '')}`,
          )
        : nothing
    }`;
}
