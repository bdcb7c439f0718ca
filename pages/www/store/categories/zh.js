/// Chinese texts. The other languages have the same keys.
export default {
  categories: '商品分类',
  appliesToAll: '限制适用于该分类的所有商品，包括以后添加的商品。',
  noCategories: '您的商品还没有分类。',
  restriction: '销售限制',
  restrictionOf: (/** @type {string} */ name) => `${name}的销售限制`,
  picture: '图片',
  pictureOf: (/** @type {string} */ name) => `${name}的图片`,
  choose: '请选择',
  unrestricted: '无限制',
  ageLimit: '核验年龄，无需证照',
  licence: '需要证照',
  noLicence: '无需证照',
  ageCheck: '核验年龄',
  and: '，',
  kindWith: (/** @type {string} */ kind, /** @type {string} */ conditions) => `${kind}：${conditions}`,
  setByCity: (/** @type {string} */ restriction) => `由城区设定。${restriction}`,
};
