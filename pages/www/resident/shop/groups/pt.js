/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  orders: count => `${count} encomendas`,
  ownOrder: (name, store) => `${name} vem de ${store}, numa encomenda separada.`,
  severalStores: count => `Os artigos vêm de ${count} lojas, pelo que são ${count} encomendas.`,
  orderFirst: 'Encomendar primeiro',
  orderedNext: 'Fica no carrinho, para encomendar a seguir',
  placeFirstOf: count => `Fazer a encomenda 1 de ${count}`,
  firstOf: count => `1 de ${count}`,
  totalOf: count => `Total das ${count} encomendas`,
  unavailable: 'Indisponível de momento',
  someUnavailable: count => `${count} em falta`,
  notSold: 'Já não está à venda',
  outOfReach: 'A loja não serve esta morada',
  storeClosed: 'A loja está fechada',
  remove: 'Remover',
  tryOtherStores: 'Procurar noutras lojas',
  priceChanged: 'preço alterado',
  changedByStore: (name, was, now) => `${name} custa agora ${now} em vez de ${was}: a loja alterou o preço.`,
  specialEnded: (name, was, now) => `${name} custa agora ${now} em vez de ${was}: a promoção terminou.`,
  otherStore: (name, was, now, store) =>
    `${name} custa ${now} em vez de ${was}, porque esta encomenda vem de ${store}.`,
  keepPrice: price => `Encomendar à parte por ${price}`,
  youSave: sum => `Poupa ${sum} com as promoções`,
};
