/// The store's rounds, newest first.
import { pagedBy } from '../../shared/statement/paged.js';
import { shop } from '../shop.js';

const lists = pagedBy((/** @type {import('../../types.js').Round} */ round) => round.roundId);

export const roundList = () => lists(`/v1/rounds?storeId=${shop.id}&limit=20`);
