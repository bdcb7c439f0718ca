order-service:
  createQuote:
    own: {platform: asks for itself, resident: asks for themselves, store: asks for its counter, agent: 'acts for the resident, who has agreed'}
  getQuote:
    own: {platform: asked for it, resident: asked for it, store: asked for it, agent: 'acts for the resident, who has agreed'}
    any: {operator: answers for what a buyer was told}
  placeOrder:
    own: {platform: buys, resident: buys, store: took it at its counter, agent: 'acts for the resident, who has agreed'}
  listOrders:
    own: {platform: bought them, resident: they are theirs, store: 'took them at its counter, is asked or has them', agent: 'acts for the resident, who has agreed'}
    any: {operator: answers for every order}
  getOrder:
    own: {platform: bought it, resident: it is theirs, store: 'took it at its counter, is asked or has it', agent: 'acts for the resident, who has agreed'}
    any: {operator: answers for every order}
  getCancellationTerms:
    own: {platform: bought it, resident: it is theirs, store: 'took it at its counter, or has it', agent: 'acts for the resident, who has agreed'}
    any: {operator: answers for every order}
  cancelOrder:
    own: {platform: bought it, resident: it is theirs, store: 'took it at its counter, or has it', agent: 'acts for the resident, who has agreed'}
    any: {operator: decides who is at fault}
  chooseLocker:
    own: {platform: bought it, resident: it is theirs}
  advanceTestOrder:
    own: {platform: tests with it}
  listOrderEvents:
    own: {platform: bought it, resident: it is theirs, store: 'took it at its counter, is asked or has it', agent: 'acts for the resident, who has agreed'}
    any: {operator: answers for every order}
  getOrderRouting:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter, agent: 'acts for the resident, who has agreed'}
    any: {operator: explains why a store was passed over}
  getPickupCode:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter}
  reissuePickupCode:
    own: {store: has it}
    any: {operator: helps when a code is locked}
  collectOrder:
    own: {store: has it}
  refundOrder:
    any: {operator: decides who gets money back and who bears it}
  listRefunds:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter}
    any: {operator: answers for every order}
  getCourierPosition:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter, agent: 'acts for the resident, who has agreed'}
  claimRefund:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter}
  listRefundClaims:
    any: {operator: decides them}
  decideRefundClaim:
    any: {operator: decides who gets money back and who bears it}
  getHandOver:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter, agent: 'acts for the resident, who has agreed'}
  editHandOver:
    own: {platform: bought it, resident: it is theirs, store: took it at its counter, agent: 'acts for the resident, who has agreed'}
  getRecipient:
    any: {service: 'brings it; every reading is recorded'}
  getStatement:
    own: {platform: is the party, store: is the party, fleet: is the party, courier: is the party, resident: is the party}
    any: {operator: pays out}
  eraseResident:
    own: {resident: is the resident}
    any: {operator: forgets whoever asks for it}
  callErasureOff:
    own: {resident: is the resident}
    any: {operator: calls it off for whoever asks for it}
  exportResident:
    own: {resident: is the resident}
    any: {operator: gives it to whoever asks for it}
  getErasure:
    own: {resident: is the resident}
    any: {operator: proves that somebody was forgotten}
  listRecipientReadings:
    any: {operator: answers who looked at whom}
  getPaymentMethods:
    everybody: the payment methods are the same for all buyers
  getOrderTariff:
    any: {operator: sets the city's tariffs}
  saveOrderTariff:
    any: {operator: sets the city's tariffs}
  listOrderTariffChanges:
    any: {operator: audits changes of the tariffs}
