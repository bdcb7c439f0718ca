order-service:
  createQuote:
    own: {platform: requests it in its own name, resident: requests it in their own name, store: requests it for its counter, agent: has a mandate from the resident, chain: one of its stores may}
  getQuote:
    own: {platform: requested the quote, resident: requested the quote, store: requested the quote, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: handles questions about quotes}
  placeOrder:
    own: {platform: is the buyer, resident: is the buyer, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  listOrders:
    own: {platform: is the buyer, resident: the orders are for this resident, store: 'the orders are from its counter, offered to it or accepted by it', agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders}
  findOrdersByPhone:
    any: {operator: answers a buyer who phones}
  getOrder:
    own: {platform: is the buyer, resident: the order is for this resident, store: 'the order is from its counter, offered to it or accepted by it', agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders, service: writes the confirmation email and sees what the store sees}
  getCancellationTerms:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter or accepted by it, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders}
  cancelOrder:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter or accepted by it, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: decides who is at fault}
  chooseLocker:
    own: {platform: is the buyer, resident: the order is for this resident}
  advanceTestOrder:
    own: {platform: placed the test order}
  listOrderEvents:
    own: {platform: is the buyer, resident: the order is for this resident, store: 'the order is from its counter, offered to it or accepted by it', agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders}
  getOrderRouting:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: explains why a store was skipped}
  getPickupCode:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, chain: one of its stores may}
  reissuePickupCode:
    own: {store: accepted the order, chain: one of its stores may}
    any: {operator: helps when a code is locked}
  collectOrder:
    own: {store: accepted the order, chain: one of its stores may}
  passOrderOn:
    own: {store: accepted the order, chain: one of its stores may}
  changeOrderToPickup:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  findOrderByPickupCode:
    own: {store: is the store, chain: one of its stores may}
  getOrderRating:
    own: {platform: is the buyer, resident: the order is for this resident, agent: has a mandate from the resident}
    any: {operator: oversees all orders}
  rateOrder:
    own: {platform: is the buyer, resident: the order is for this resident, agent: has a mandate from the resident}
  editRating:
    own: {platform: is the buyer, resident: the order is for this resident, agent: has a mandate from the resident}
  withdrawRating:
    own: {platform: is the buyer, resident: the order is for this resident, agent: has a mandate from the resident}
  listRatings:
    public: buyers read the ratings before they log in, and a rating names no buyer or order
  replyToRating:
    own: {store: is the rated store, chain: one of its stores may}
  removeRatingText:
    any: {operator: moderates public text}
  openRound:
    own: {store: is the store, chain: one of its stores may}
    any: {operator: organises emergency supply with a store}
  listRounds:
    public: neighbours see a round before they log in, and it names no buyer
  getRound:
    public: its link is shared with people who have no account, and it names no buyer
  postponeRound:
    own: {store: is the round's store, chain: one of its stores may}
    any: {operator: acts for a store whose goods are late}
  cancelRound:
    own: {store: is the round's store, chain: one of its stores may}
    any: {operator: acts for a store that cannot supply}
  getRoundSheet:
    own: {store: is the round's store, chain: one of its stores may, resident: organises the round's pickup point}
    any: {operator: oversees all orders}
  exportRoundSheet:
    own: {store: is the round's store, chain: one of its stores may, resident: organises the round's pickup point}
    any: {operator: oversees all orders}
  handOverBag:
    own: {store: is the round's store, chain: one of its stores may, resident: organises the round's pickup point}
  cancelEnteredOrder:
    own: {store: is the round's store, chain: one of its stores may, resident: organises the round's pickup point}
  createPickupPoint:
    own: {store: is the point's store, chain: one of its stores may}
    any: {operator: organises emergency supply with a store}
  listPickupPoints:
    own: {store: is the point's store, chain: one of its stores may, resident: organises the point or did}
    any: {operator: organises emergency supply with a store}
  getPickupPoint:
    own: {store: is the point's store, chain: one of its stores may, resident: organises the point}
    any: {operator: organises emergency supply with a store}
  editPickupPoint:
    own: {store: is the point's store, chain: one of its stores may, resident: organises the point}
    any: {operator: organises emergency supply with a store}
  retirePickupPoint:
    own: {store: is the point's store, chain: one of its stores may}
    any: {operator: organises emergency supply with a store}
  inviteOrganiser:
    own: {store: is the point's store, chain: one of its stores may}
    any: {operator: organises emergency supply with a store}
  removeOrganiser:
    own: {store: is the point's store, chain: one of its stores may, resident: organises the point or did}
    any: {operator: organises emergency supply with a store}
  getPickupPointReport:
    own: {store: is the point's store, chain: one of its stores may, resident: organises the point or did}
    any: {operator: organises emergency supply with a store}
  findOrganiserInvitation:
    any: {resident: has the secret token}
  acceptOrganiserInvitation:
    any: {resident: has the secret token}
  editMenu:
    own: {store: is the meal's store, chain: one of its stores may}
    any: {operator: acts for a store}
  placeStandingOrders:
    own: {store: is the canteen, chain: one of its stores may}
  createStandingOrder:
    own: {store: is the canteen, chain: one of its stores may}
  listStandingOrders:
    own: {store: is the canteen, chain: one of its stores may}
  getStandingOrder:
    own: {store: is the canteen, chain: one of its stores may}
  editStandingOrder:
    own: {store: is the canteen, chain: one of its stores may}
  removeStandingOrder:
    own: {store: is the canteen, chain: one of its stores may}
  getInvoiceRequest:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter or accepted by it, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders, service: prints the store's ticket}
  requestInvoice:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  markInvoiceIssued:
    own: {store: accepted the order, chain: one of its stores may}
  listInvoiceRequests:
    own: {store: is the store, chain: one of its stores may}
    any: {operator: makes sure that invoices are issued}
  refundOrder:
    own: {platform: placed the order and bears the cost, store: accepted the order and bears the cost, chain: one of its stores may}
    any: {operator: grants refunds and decides who bears the cost}
  previewRefund:
    own: {platform: placed the order and bears the cost, store: accepted the order and bears the cost, chain: one of its stores may}
    any: {operator: grants refunds and decides who bears the cost}
  adjustOrder:
    any: {operator: settles what no rule covers}
  listOrderAdjustments:
    any: {operator: keeps the city's books}
  recordDebtPayment:
    own: {store: accepted the order, chain: one of its stores may}
    any: {operator: receives the money for the city}
  listRefunds:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders}
  getCourierPosition:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  findOrderByTrackingToken:
    public: the recipient has no login; the token cannot be guessed, and the response names no person or address
  createOrderCheckout:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  listOrderCheckouts:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all payments}
  claimRefund:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  listRefundClaims:
    any: {operator: decides refund claims}
  decideRefundClaim:
    any: {operator: grants refunds and decides who bears the cost}
  getHandOver:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  editHandOver:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter, agent: has a mandate from the resident, chain: one of its stores may}
  getRecipient:
    any: {service: delivers the order; every read is audit-logged}
  getStatement:
    own: {platform: is the party, store: is the party, fleet: is the party, courier: is the party, resident: is the party}
    any: {operator: makes the payouts}
  getOrderMoney:
    own: {platform: is the buyer, resident: the order is for this resident, store: the order is from its counter or accepted by it, agent: has a mandate from the resident, chain: one of its stores may}
    any: {operator: oversees all orders}
  markResaleable:
    own: {store: accepted the order, chain: one of its stores may}
    any: {operator: helps a store that has not marked the lines}
  listCashRefunds:
    own: {platform: is the buyer, store: accepted the order, chain: one of its stores may}
    any: {operator: makes sure that refunds are paid}
  payCashRefund:
    own: {platform: is the buyer, store: accepted the order, chain: one of its stores may}
    any: {operator: pays refunds for the city}
  creditCashRefund:
    own: {resident: the order is for this resident}
  listAccounts:
    own: {fleet: the accounts are those of its couriers, chain: the accounts are those of its stores}
    any: {operator: makes the payouts}
  getAccount:
    own: {platform: is the party, store: is the party, fleet: 'is the party, or the fleet of the courier', courier: is the party, resident: is the party, chain: one of its stores may}
    any: {operator: makes the payouts}
  getAccountStatement:
    own: {platform: is the party, store: is the party, fleet: 'is the party, or the fleet of the courier', courier: is the party, resident: is the party, chain: one of its stores may}
    any: {operator: makes the payouts}
  exportAccountStatement:
    own: {platform: is the party, store: is the party, fleet: 'is the party, or the fleet of the courier', courier: is the party, resident: is the party, chain: one of its stores may}
    any: {operator: makes the payouts}
  listTransfers:
    own: {platform: is the party, store: is the party, fleet: 'is the party, or the fleet of the courier', courier: is the party, resident: is the party, chain: one of its stores may}
    any: {operator: makes the payouts}
  reverseTransfer:
    own: {fleet: the party is one of its couriers}
    any: {operator: corrects what was recorded by mistake}
  recordTransfer:
    own: {fleet: the party is one of its couriers}
    any: {operator: makes the payouts and receives cash}
  settleTogether:
    any: {operator: makes the payouts}
  createProgramme:
    any: {operator: admits programmes}
  editProgramme:
    any: {operator: admits programmes}
  listProgrammes:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  getProgramme:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  addProgrammeMember:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  listProgrammeMembers:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  saveProgrammeMember:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  removeProgrammeMember:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  replaceMemberCard:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  importProgrammeMembers:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  listProgrammeUses:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  exportProgrammeUses:
    own: {platform: pays for the programme}
    any: {operator: runs the programme for the office}
  listAllowances:
    own: {resident: is the member, agent: has a mandate from the member}
  findAllowanceByCard:
    own: {store: sells under the programme and has the card's number}
  createCampaign:
    own: {store: pays for the campaign, chain: one of its stores may}
    any: {operator: spends the budget of the city or a sponsor}
  listCampaigns:
    public: residents see the coupons before they log in, and a campaign names no resident
  getCampaign:
    public: residents see the coupons before they log in, and a campaign names no resident
  editCampaign:
    own: {store: pays for the campaign, chain: one of its stores may}
    any: {operator: spends the budget of the city or a sponsor}
  getCampaignReport:
    own: {platform: pays for the campaign, store: pays for the campaign, chain: one of its stores may}
    any: {operator: checks the uses for fraud}
  exportCampaignUses:
    own: {platform: pays for the campaign, store: pays for the campaign, chain: one of its stores may}
    any: {operator: checks the uses for fraud}
  takeCoupon:
    own: {resident: takes it in their own name, agent: has a mandate from the resident}
  listCoupons:
    own: {resident: holds the coupons, agent: has a mandate from the resident}
  issueCouponCode:
    own: {resident: holds the coupon, agent: has a mandate from the resident}
  findCouponByCode:
    own: {store: takes part in the campaign and has the coupon's code}
  getDailyOverview:
    any: {operator: oversees all orders}
  eraseResident:
    own: {resident: is the resident}
    any: {operator: requests erasure on behalf of a resident}
  callErasureOff:
    own: {resident: is the resident}
    any: {operator: cancels an erasure on behalf of a resident}
  previewErasure:
    own: {resident: is the resident}
    any: {operator: tells a resident what they have and would lose}
  exportResident:
    own: {resident: is the resident}
    any: {operator: exports the data on behalf of a resident}
  getErasure:
    own: {resident: is the resident}
    any: {operator: proves that the data was erased}
  listRecipientReadings:
    any: {operator: audits access to recipient details}
  getPaymentMethods:
    everybody: the payment methods are the same for all buyers
  getPlatformPaymentTerms:
    own: {platform: is the platform}
    any: {operator: decides which platforms may hold the buyers' money}
  setPlatformPaymentTerms:
    any: {operator: decides which platforms may hold the buyers' money}
  getStorePaymentTerms:
    own: {store: is the store}
    any: {operator: decides where the buyers' money goes}
  enterMerchantId:
    any: {operator: decides where the buyers' money goes}
  confirmMerchantId:
    any: {operator: decides where the buyers' money goes}
  removeMerchantId:
    any: {operator: decides where the buyers' money goes}
  getDeliveryFee:
    public: buyers see the fee before they log in
  getOrderTariff:
    any: {operator: sets the city's tariffs}
  saveOrderTariff:
    any: {operator: sets the city's tariffs}
  listOrderTariffChanges:
    any: {operator: audits changes of the tariffs}
