store-service:
  registerStore:
    own: {chain: registers its own}
    any: {operator: lets stores without a chain in, service: registers an application that an operator confirmed}
  listStores:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps the city's stores}
    everybody: with a point, to find a store nearby; a short profile without phone numbers or settings
  getStore:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps the city's stores, service: asks where and when a store works}
  editStore:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps the city's stores}
  reviewStore:
    any: {operator: confirms where a store is and what it may sell}
  proposeLicences:
    own: {store: is the store, chain: of the chain}
  getChainTrust:
    any: {operator: decides which chains need no confirmation of each store}
  setChainTrust:
    any: {operator: decides which chains need no confirmation of each store}
  getRestrictedCategories:
    any: {operator: maintains the categories that require a licence}
  setRestrictedCategories:
    any: {operator: maintains the categories that require a licence}
  getAvailability:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps the city's stores, service: asks whether a store works}
  changeAvailability:
    own: {store: is the store, chain: of the chain}
    any: {operator: closes a store in an emergency}
  listItems:
    own: {store: is the store, chain: of the chain}
    any: {operator: settles disputes about stock}
  getItem:
    own: {store: is the store, chain: of the chain}
    any: {operator: settles disputes about stock}
  setItem:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  changeItemAvailability:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  setItemPhoto:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  removeItemPhoto:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  adjustStock:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  countStock:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  exportItems:
    own: {store: is the store, chain: of the chain}
    any: {operator: keeps items for a store without a till}
  importItems:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  tryImport:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  listImports:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  getImport:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  listImportErrors:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  exportImportErrors:
    own: {store: is the store, chain: of the chain}
    any: {operator: brings in a new store's items}
  listOffers:
    own: {store: is the store, chain: of the chain}
    any: {operator: helps a store whose till is down}
  getOffer:
    own: {store: was made the offer, chain: of a store of the chain}
    any: {operator: helps a store whose till is down}
  acceptOffer:
    own: {store: was made the offer, chain: of a store of the chain}
    any: {operator: helps a store whose till is down}
  declineOffer:
    own: {store: was made the offer, chain: of a store of the chain}
    any: {operator: helps a store whose till is down}
  markReady:
    own: {store: accepted it, chain: of a store of the chain}
    any: {operator: helps a store whose till is down}
  getRouting:
    any: {operator: explains why a store was passed over, service: shows it with the order}
  listAssortment:
    any: {resident: buys, agent: buys for a resident, platform: shows it to its buyers, operator: sees what residents see}
  askServiceability:
    any: {service: asks for a quote or an order}
  listUnmetDemand:
    any: {operator: sees what is missing where}
