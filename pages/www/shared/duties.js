/// What each country's law asks of a site. No lawyer has checked this list. It only produces warnings.
import { city } from './city.js';

/**
 * @typedef {object} Duties
 * @property {('filingNumber' | 'policeFilingNumber')[]} [filings] the numbers that the footer must show
 * @property {RegExp} [mapApproval] matches the approval number that a map's credit must have
 * @property {(number: string) => boolean} [isRegistrationNumber] set if each store must show its business licence
 * @property {string[]} [foodLicences] the kinds of licence of which a store that sells food must show one
 */

const CREDIT_CODE_DIGITS = '0123456789ABCDEFGHJKLMNPQRTUWXY';

/**
 * Checks a Chinese unified social credit code (GB 32100-2015): 17 characters, weighted by powers of 3, and a check
 * character modulo 31.
 * @param {string} code
 */
function isCreditCode(code) {
  const values = [...code].map(character => CREDIT_CODE_DIGITS.indexOf(character));
  const sum = values.reduce((total, value, at) => total + value * (at < 17 ? 3 ** at : 1), 0);
  return values.length === 18 && !values.includes(-1) && sum > 0 && sum % 31 === 0;
}

/** @type {Record<string, Duties>} */
const BY_COUNTRY = {
  CN: {
    filings: ['filingNumber', 'policeFilingNumber'],
    // Such as GS(2024)0568号, GS京(2022)1061号 or 京S（2023）004号.
    mapApproval: /S\s*\p{Script=Han}?\s*[(（〔[]\d{4}[)）〕\]]\s*\d+/u,
    isRegistrationNumber: isCreditCode,
    foodLicences: ['food', 'fresh_food'],
  },
};

export const duties = BY_COUNTRY[city.country] ?? {};

/**
 * Lists what a store must still show.
 * @param {Partial<Pick<import('../types.js').Store, 'legalName' | 'registrationNumber' | 'registrationPhotoId' | 'licences'>>} store
 * @param {string} today
 */
export function missingPapers({ legalName, registrationNumber = '', registrationPhotoId, licences = [] }, today) {
  const { isRegistrationNumber, foodLicences } = duties;
  const food = licences.filter(
    ({ licence, validUntil = today }) => foodLicences?.includes(licence) && validUntil >= today,
  );
  const lacks = {
    legalName: isRegistrationNumber && !legalName,
    registrationNumber: isRegistrationNumber && !isRegistrationNumber(registrationNumber),
    registrationPhoto: isRegistrationNumber && !registrationPhotoId,
    foodLicence: foodLicences && !food.length,
    foodPhoto: food.length > 0 && !food.some(({ photoId }) => photoId),
  };
  return /** @type {(keyof typeof lacks)[]} */ (Object.keys(lacks)).filter(name => lacks[name]);
}
