booking-service:
  createFacility:
    any: {operator: lets facilities in}
  listFacilities:
    everybody: what is shared is shown to whoever may share it
  getFacility:
    everybody: what is shared is shown to whoever may share it
  editFacility:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  setMember:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  createResource:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  listResources:
    everybody: what is shared is shown to whoever may share it
  getResource:
    everybody: what is shared is shown to whoever may share it
  editResource:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  createCell:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  listCells:
    everybody: what is shared is shown to whoever may share it
  editCell:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  openCellByCode:
    own: {device: is the keypad of the facility}
  createParcel:
    own: {fleet: carries it}
  sendParcel:
    own: {resident: sends it}
  listCellHolds:
    own: {resident: 'it is theirs, or they may collect it', platform: of its order, fleet: its parcel, keeper: keeps the facility, agent: 'acts for the resident, who has agreed'}
    any: {operator: settles disputes}
  getCellHold:
    own: {resident: 'it is theirs, or they may collect it', platform: of its order, fleet: its parcel, keeper: keeps the facility, agent: 'acts for the resident, who has agreed'}
    any: {operator: settles disputes}
  getCellCode:
    own: {resident: 'to collect what is theirs, or what they may collect', platform: to collect what is in its order, fleet: to put in and take back its parcel, keeper: to take back what nobody collected, agent: 'acts for the resident, who has agreed'}
    any: {service: for the courier who brings it}
  openCell:
    own: {resident: 'to collect what is theirs, or what they may collect', platform: to collect what is in its order, fleet: to put in and take back its parcel, keeper: to take back what nobody collected, agent: 'acts for the resident, who has agreed'}
    any: {service: for the courier who brings it}
  releaseCell:
    own: {fleet: its parcel, resident: 'what they took out of it'}
  nameCollector:
    own: {resident: it is theirs}
  dropCollector:
    own: {resident: it is theirs}
  createMedicine:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  listMedicines:
    everybody: what is shared is shown to whoever may share it
  editMedicine:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  addLot:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  listLots:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  recallLot:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  dispense:
    own: {keeper: keeps the facility}
  dispenseFromBox:
    own: {device: is the box of the facility}
  issueMedicineCode:
    own: {resident: for themselves}
  issueMedicineCodeFor:
    own: {agent: 'acts for the resident, who has agreed'}
  listOwnDispensings:
    own: {resident: they were given it}
  listDispensings:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  addUnit:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  editUnit:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  getBookingServices:
    everybody: shows only which kinds of things are shared
  searchResources:
    everybody: what is shared is shown to whoever may share it
  createCalendar:
    own: {resident: of their own bookings, keeper: 'of a resource of the facility, named or not theirs to see'}
  listCalendars:
    own: {resident: it is theirs, keeper: keeps the facility}
  revokeCalendar:
    own: {resident: it is theirs, keeper: keeps the facility}
  getCalendarFeed:
    public: the secret in the link is the permission
  getAvailabilityFeed:
    everybody: times without anybody's name
  exportBookings:
    own: {keeper: keeps the facility}
  getFreeTimes:
    everybody: times without anybody's name
  createBooking:
    own: {resident: books for themselves, keeper: 'of the facility, for a resident who consented'}
    any: {agent: 'books for a resident who consented; the consent is recorded'}
  listBookings:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'acts for the resident, who has agreed'}
    any: {operator: settles disputes}
  getBooking:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
    any: {operator: settles disputes}
  confirmBooking:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  changeTime:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  cancelBooking:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  approveBooking:
    own: {keeper: keeps the facility}
  refuseBooking:
    own: {keeper: keeps the facility}
  getBookingCancellationTerms:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  settleDeposit:
    own: {keeper: keeps the facility}
  reportDamage:
    own: {resident: they had it, keeper: keeps the facility}
  listDamages:
    own: {resident: it is theirs, keeper: keeps the facility}
    any: {operator: settles disputes}
  getSeries:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
    any: {operator: settles disputes}
  cancelSeries:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  getSeriesCancellationTerms:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'booked it for the resident, or acts for them'}
  createSeries:
    own: {resident: books for themselves, keeper: 'of the facility, for a resident who consented'}
    any: {agent: 'books for a resident who consented; the consent is recorded'}
  joinWaitingList:
    own: {resident: waits for themselves, agent: 'acts for the resident, who has agreed'}
  listWaiting:
    own: {resident: they wait, agent: 'acts for the resident, who has agreed'}
  leaveWaitingList:
    own: {resident: they wait, agent: 'acts for the resident, who has agreed'}
  getAccessCode:
    own: {resident: it is theirs, keeper: keeps the facility, agent: 'acts for the resident, who has agreed'}
  openResource:
    own: {device: is the lock of the facility}
  setOfflineCode:
    own: {keeper: keeps the facility}
    any: {operator: helps a keeper who is away}
  openDoor:
    own: {resident: it is theirs, keeper: keeps the facility}
  handOut:
    own: {keeper: keeps the facility}
  takeBack:
    own: {keeper: keeps the facility}
  listUnderWay:
    any: {service: forgets nobody before it has ended}
  getResidentRecord:
    any: {service: gives residents all that is known of them}
