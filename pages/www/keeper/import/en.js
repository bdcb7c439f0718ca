/// English texts. The keys match those of zh.js.
import { many } from '../../shared/texts/en.js';

/** @type {typeof import('./zh.js').default} */
export default {
  importList: 'Import a list',
  questions: {
    dateOrder: 'Which dates are meant?',
    branch: 'Which site is this facility?',
    otherStatus: 'What do these statuses mean?',
    pricePer: 'What is this price?',
    descriptions: 'Show the descriptions to residents? They may hold staff notes.',
  },
  answers: {
    'dateOrder day': 'The day comes first',
    'dateOrder month': 'The month comes first',
    'branch *': 'Import all rows',
    'otherStatus good': 'They can be lent',
    'otherStatus damaged': 'Import them as damaged',
    'otherStatus skip': 'Leave them out',
    'pricePer none': 'Not a fee: do not import it',
    'pricePer booking': 'A fee per booking',
    'pricePer day': 'A fee per day',
    'pricePer hour': 'A fee per hour',
    'pricePer deposit': 'A deposit',
    'descriptions skip': 'Leave them out',
    'descriptions publish': 'Show them',
  },
  changes: (added, changed, unchanged) => `${added} new, ${changed} changed, ${unchanged} unchanged`,
  newUnits: count => `${many(count, 'new unit', 'new units')}`,
  importTools: count => `Import ${many(count, 'tool', 'tools')}`,
  importRooms: count => `Import ${many(count, 'room', 'rooms')}`,
  importBorrowers: count => `Import ${many(count, 'borrower', 'borrowers')}`,
  importLoans: count => `Import ${many(count, 'loan', 'loans')}`,
  borrowerColumns: 'The list needs a column with the names. Member number, phone number and groups are optional.',
  loanColumns:
    'The list needs columns with the tool’s label, and the borrower’s name or member number. The dates are optional.',
  toolColumns: 'The list needs a column with the tools’ names. Labels, quantities and categories are optional.',
  roomColumns: 'The list needs a column with the rooms’ names. Capacity, price and “Part of” are optional.',
};
