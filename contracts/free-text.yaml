# What an erasure does with each field that can hold a person's name: the free texts and photos of JSON requests, by
# operation, and the free texts of events, by type. FreeTextTest fails for a field that is missing here.

# The service's test with ErasureMarkers must fill each of these fields, and searches its database after the erasure.
erased:
  booking-service:
    requestFacilityMembership: [name]
    setMember: [groups]
    createBorrower: [name, number]
    editBorrower: [name, number]
    lendAtDesk: [borrower.name, borrower.number]
    bookLoan: [residentName]
    createBooking: [residentName, sign, visit.address, visit.note]
    refuseBooking: [note]
    reportDamage: [description, photoIds]
    adjustBooking: [reason]
    correctBooking: [note]
    createSeries: [booking.residentName, booking.sign, booking.visit.address, booking.visit.note]
    refuseSeries: [note]
    joinWaitingList: [residentName, sign]
    departForVisit: [workerName]
    takeBack: [units.missingParts, units.note]
  city-service:
    makeWish: [text]
    answerSurvey: [comment]
  dispatch-service:
    undoDeliveryStep: [note]
    correctDeliveryPayment: [note]
    resolveIncident: [note]
  identity-service:
    signUp: [displayName]
    createMandate: [residentName]
    createUser: [displayName]
    editUser: [displayName]
    createInvitation: [label]
  order-service:
    placeOrder: [bagName, payer.name, destination.address, recipient.name, recipient.note, invoice.title, invoice.taxNumber]
    rateOrder: [comment]
    editRating: [comment]
    replyToRating: [text]
    requestInvoice: [title, taxNumber]
    editHandOver: [recipient.name, recipient.note, address]
    claimRefund: [note, photoIds]
    decideRefundClaim: [answer]
    adjustOrder: [reason]
    addProgrammeMember: [name, reference, household]
    saveProgrammeMember: [name, reference, household]
    createPickupPoint: [directions]
    editPickupPoint: [directions]
    acceptOrganiserInvitation: [name, directions]
    createStandingOrder: [name, delivery.address, delivery.note]
    editStandingOrder: [name, delivery.address, delivery.note]
  recycling-service:
    correctWeighIn: [reason]
    reviewWeighIn: [reason]
    cancelPickupSlots: [reason]
    requestPickup: [items.description, address, standing.note, contact, photoIds]
    amendPickup: [items.description, standing.note, address, note, contact, reason, photoIds]
    cancelPickup: [reason]
    rebookPickup: [reason]
    adjustPickup: [reason]
    correctPickupOutcome: [extraItems.description, reason]
    recordPickupOutcome: [extraItems.description, reason]
    correctStop: [extraItems.description, reason]
    finishStop: [extraItems.description, reason, photoIds]
  webhook-service:
    createEndpoint: [url, description]
    editEndpoint: [url, description]
    savePushSubscription: [endpoint]
    wish.answered.v1: [text]

kept:
  - reason: >-
      It is used to answer the request, and is not stored.
    fields:
      searchPlaces: [text]
      searchPickups: [text]
      quotePickup: [items.description, standing.note]
      openCellByCode: [cell]
      createPasswordLink: [username]
      previewDeskLoan: [borrower.name, borrower.phone, borrower.number]
      previewBorrowerLink: [name]
      acceptBorrowerLink: [name]
  - reason: >-
      It is refused unless it is a phone number, and is erased with the borrower's record.
    fields:
      createBorrower: [phone]
      editBorrower: [phone]
      lendAtDesk: [borrower.phone]
  - reason: >-
      It is refused unless it is an id, a party or a rule of recurrence.
    fields:
      refundBooking: [items.itemId, bearer]
      previewBookingRefund: [items.itemId, bearer]
      adjustBooking: [from, to]
      createSeries: [recurrence]
      refundOrder: [items.itemId, bearer]
      previewRefund: [items.itemId, bearer]
      adjustOrder: [from, to]
      refundPickup: [items.itemId, bearer]
      previewPickupRefund: [items.itemId, bearer]
      adjustPickup: [from, to]
  - reason: >-
      It is refused unless it is a phone number. identity-service's own tests cover the erasure of contacts.
    fields:
      sendCode: [contact.phone]
      createResident: [contact.phone]
      verifyResidentAtDesk: [phone]
      findResidentByContact: [phone]
      createMandate: [contact.phone]
      sendTestMessage: [contact.phone]
  - reason: >-
      It names goods. An order's lines are kept for the ledger and its receipts.
    fields:
      createQuote: [lines.name]
      placeOrder: [lines.name]
      askServiceability: [lines.unlisted.name]
  - reason: >-
      It is a bank's reference, or is about a transfer to a business. The ledger needs it to match the bank's statement.
    fields:
      recordRepayment: [reference]
      recordTransfer: [reference]
      settleTogether: [reference]
      reverseTransfer: [reason]
      recordFacilityTransfer: [reference]
      reverseFacilityTransfer: [reason]
      recordRecyclingTransfer: [reference]
      reverseRecyclingTransfer: [reason]
  - reason: >-
      It is about a courier or an applicant, whose data has its own retention period.
    fields:
      registerCourier: [name]
      editCourier: [name]
      createApplication: [name, phone, address, note]
      refuseApplication: [reason]
  - reason: >-
      It is about a whole load, a shift, a lot of medicine or a dead letter.
    fields:
      unload: [refused.reason]
      recordHandOver: [reason]
      suspendCrewShift: [reason]
      recallLot: [reason]
      discardDeadLetter: [reason]
  - reason: >-
      It is a delivery's own photo, and dispatch-service deletes all of those.
    fields:
      handOver: [photoId]
      failDelivery: [photoId]
  - reason: >-
      It describes a store, facility, organisation, item, offer or setting of the city, and no resident.
    fields:
      createFacility: [name, secondName, address, secondAddress, zone, hours.exceptions.reason]
      editFacility: [name, secondName, address, secondAddress, zone, hours.exceptions.reason]
      createResource: [name, secondName, details, secondDetails, categories, rules.groups, rules.kept.group, pricing.rates.group, photoIds]
      createCell: [label]
      createMedicine: [name, secondName]
      editMedicine: [name, secondName]
      addLot: [code]
      editResource: [name, secondName, details, secondDetails, categories, rules.groups, rules.kept.group, pricing.rates.group, photoIds]
      addUnit: [code]
      setFeeTaxRates: [items.kind]
      addOutlet: [name, secondName, address, secondAddress, phone, stops.place]
      editOutlet: [name, secondName, address, secondAddress, phone, stops.place]
      setHolidays: [items.name]
      editRulebook: [name, categories.name.zh, categories.name.en, categories.aliases, categories.source,
        grades.name.zh, grades.name.en, sources.title, sources.url]
      studySites: [district]
      addSpace: [name]
      addNeed: [title, secondTitle]
      stepProject: [owner, promise, priceCeiling, reason]
      addSurvey: [question, secondQuestion]
      putCircle: [name.zh, name.en]
      createOrganisation: [name, secondName]
      editOrganisation: [name, secondName]
      createClient: [name, redirectUris, postLogoutRedirectUris]
      editClient: [name, redirectUris, postLogoutRedirectUris]
      setBranding: [name, welcome.text, legalName, contact, filingNumber]
      publishLegalDocuments: [texts.terms, texts.privacy, texts.imprint, texts.withdrawal, texts.accessibility,
        privacyTopics]
      setHelpContact: [phone]
      openRound: [title, secondTitle, place, secondPlace, menu]
      editMenu: [menu]
      createStandingOrder: [meal]
      editStandingOrder: [meal]
      postponeRound: [title]
      createPickupPoint: [name, secondName]
      editPickupPoint: [name, secondName]
      createProgramme: [name, secondName, goods.name, goods.secondName]
      editProgramme: [name, secondName, goods.name, goods.secondName]
      createCampaign: [title, secondTitle]
      editCampaign: [title, secondTitle]
      registerPoint: [name, secondName]
      editPoint: [name, secondName]
      putMaterial: [name, secondName]
      createSensorNetwork: [name]
      editSensorNetwork: [name]
      putPickupItem: [name, secondName, keywords]
      registerPlant: [name, secondName]
      editPlant: [name, secondName]
      registerCrew: [name, secondName]
      editCrew: [name, secondName]
      registerStore: [reference, name, address, secondAddress, timeZone, licences.number, secondName, legalName,
        registrationNumber, licences.photoId, registrationPhotoId]
      editStore: [reference, name, address, secondAddress, timeZone, licences.number, secondName, legalName, registrationNumber,
        licences.photoId, registrationPhotoId]
      reviewStore: [reason]
      changeStoreStanding: [reason]
      proposeLicences: [licences.number, licences.photoId]
      setRestrictedCategories: [groups.categories, exceptions, cityRules.ageRestricted]
      setItem: [name, category, secondName, size, keywords, details, secondDetails]
      adjustStock: [reference]
      setTaxRates: [categories.category]
      setStoreCategories: [items.name, items.shownAs]
      updateItem: [name, category, secondName, size, keywords, details, secondDetails]
      createAnnouncement: [texts.title, texts.text]
      editAnnouncement: [texts.title, texts.text]
      setItemPhoto: [photoId]
  - reason: >-
      It is a platform's own number for an order, or a copy of a test order's event.
    fields:
      order.accepted.v1: [reference]
      order.placed.v1: [reference]
      sandbox.told.v1: [type, source, data]
  - reason: >-
      It is a worker's name, and webhook-service deletes it with the event.
    fields:
      booking.changed.v1: [workerName, workerSecondName]
      booking.worker_departed.v1: [workerName]
  - reason: >-
      It describes a store, facility, party, item or project in an event, and no resident.
    fields:
      cell.hold_expired.v1: [facilityName, facilitySecondName, cell]
      cell.hold_granted.v1: [facilityName, facilitySecondName, cell]
      cell.hold_refused.v1: [alternatives.facilityName, alternatives.facilitySecondName]
      cell.hold_released.v1: [facilityName, facilitySecondName, cell]
      cell.opened.v1: [facilityName, facilitySecondName, cell]
      facility.listed.v1: [name, secondName, address, secondAddress, specialDays.date]
      language.words_changed.v1: [wordLists.name, wordLists.words]
      order.accepted.v1: [lines.name, lines.secondName, lines.picture, lines.category]
      order.locker_choice_wanted.v1: [alternatives.facilityName, alternatives.facilitySecondName]
      order.pickup_moved.v1: [placeName, placeSecondName]
      order.placed.v1: [substituteSkus, lines.name, lines.unlisted.name]
      order.ready.v1: [placeName, placeSecondName]
      order.redirected.v1: [facilityName, facilitySecondName, cell]
      order.unfulfilled.v1: [nextStore.storeName, nextStore.storeSecondName]
      outlet.doubted.v1: [name]
      project.changed.v1: [title]
      recycling.custody_recorded.v1: [giver, taker]
      recycling.alarm_cleared.v1: [materialCode]
      recycling.alarm_raised.v1: [materialCode]
      recycling.pickup_corrected.v1: [change]
      recycling.point_listed.v1: [name, secondName]
      refund.due.v1: [storeSecondName, storeName]
      round.closed.v1: [title, secondTitle]
      store.bag_restocked.v1: [saleable.sku]
      store.counter_reserved.v1: [storeName, storeSecondName, lines.name, lines.secondName, lines.picture,
        lines.category]
      store.demand_unmet.v1: [capabilities]
      store.listed.v1: [name, secondName, address, secondAddress, specialDays.date, capabilities]
      store.offer_accepted.v1: [storeSecondName, storeName, lines.name, lines.secondName, lines.picture, lines.category]
      store.offer_made.v1: [storeSecondName, storeName, candidates.name, candidates.travelBasis, candidates.missing.sku]
      store.pickup_held.v1: [storeName, storeSecondName]
      store.routing_failed.v1: [candidates.name, candidates.travelBasis, candidates.missing.sku,
        alternatives.storeName, alternatives.storeSecondName]
      wish.answered.v1: [reason]
      account.booking_adjusted.v1: [party]
      account.order_adjusted.v1: [party]
