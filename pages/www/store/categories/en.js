/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  categories: 'Categories',
  appliesToAll: 'A restriction applies to all items of the category, also to those that you add later.',
  noCategories: 'Your items have no categories yet.',
  restriction: 'Restriction',
  restrictionOf: name => `Restriction of ${name}`,
  picture: 'Picture',
  pictureOf: name => `Picture of ${name}`,
  choose: 'Choose…',
  unrestricted: 'None',
  ageLimit: 'Age check, no licence',
  licence: 'licence',
  noLicence: 'no licence',
  ageCheck: 'age check',
  and: ' and ',
  kindWith: (kind, conditions) => `${kind}: ${conditions}`,
  setByCity: restriction => `Set by the operator. ${restriction}`,
  inShop: 'In the shop',
  inShopOf: name => `${name} in the shop`,
  ownCategory: 'As its own category',
  hidden: 'Hidden: sold only at the counter',
  mergeInto: name => `Merged into ${name}`,
};
