booking-service:
  createFacility:
    any: {operator: onboards facilities}
  listFacilities:
    public: facilities are public places
  getFacility:
    public: facilities are public places
  editFacility:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  getFacilityPaymentTerms:
    any: {operator: decides where the residents' money goes}
  enterFacilityMerchantId:
    any: {operator: decides where the residents' money goes}
  confirmFacilityMerchantId:
    any: {operator: decides where the residents' money goes}
  removeFacilityMerchantId:
    any: {operator: decides where the residents' money goes}
  setMember:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listFacilityMembers:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  requestFacilityMembership:
    own: {resident: asks for themselves, agent: has a mandate from the resident}
  createResource:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  importFacilityList:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listResources:
    public: a guest gets no resource that is limited to a group
  getFacilityChanges:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  getResource:
    public: a guest gets no resource that is limited to a group
  getResourcePhoto:
    public: only photos of resources that a guest may see
  editResource:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  createCell:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listCells:
    everybody: shared resources are visible to all authenticated callers
  editCell:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  openCellByCode:
    own: {device: is the keypad of the facility}
  createParcel:
    own: {fleet: carries the parcel}
  sendParcel:
    own: {resident: sends the parcel}
  listCellHolds:
    own: {resident: owns the hold or is a named collector, platform: placed the order, fleet: carries the parcel, keeper: manages the facility, agent: has a mandate from the resident}
    any: {operator: settles disputes}
  getCellHold:
    own: {resident: owns the hold or is a named collector, platform: placed the order, fleet: carries the parcel, keeper: manages the facility, agent: has a mandate from the resident}
    any: {operator: settles disputes}
  getCellCode:
    own: {resident: collects as the owner or as a named collector, platform: collects its order, fleet: deposits and takes back its parcel, keeper: removes uncollected contents, agent: has a mandate from the resident}
    any: {service: acts for the delivering courier}
  openCell:
    own: {resident: collects as the owner or as a named collector, platform: collects its order, fleet: deposits and takes back its parcel, keeper: removes uncollected contents, agent: has a mandate from the resident}
    any: {service: acts for the delivering courier}
  releaseCell:
    own: {fleet: carries the parcel, resident: has emptied the cell}
  nameCollector:
    own: {resident: is the owner}
  dropCollector:
    own: {resident: is the owner}
  createMedicine:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listMedicines:
    everybody: shared resources are visible to all authenticated callers
  editMedicine:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  addLot:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listLots:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  recallLot:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  dispense:
    own: {keeper: manages the facility}
  dispenseFromBox:
    own: {device: is the box of the facility}
  issueMedicineCode:
    own: {resident: requests their own code}
  issueMedicineCodeFor:
    own: {agent: has a mandate from the resident}
  listOwnDispensings:
    own: {resident: received the medicine}
  listDispensings:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  addUnit:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  editUnit:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listHolidayBookings:
    any: {operator: sets the city's holidays, service: checks new holidays}
  getBookingServices:
    public: shows only which booking services exist
  listMarkets:
    public: markets are public events, and the list has no names
  searchResources:
    public: a guest gets no resource that is limited to a group
  createCalendar:
    own: {resident: links their own bookings, keeper: links a resource of their own facility}
  listCalendars:
    own: {resident: is the owner, keeper: manages the facility}
  revokeCalendar:
    own: {resident: is the owner, keeper: manages the facility}
  getCalendarFeed:
    public: the secret in the link is the credential
  getAvailabilityFeed:
    everybody: free times contain no personal data
  exportBookings:
    own: {keeper: manages the facility}
  getFreeTimes:
    public: free times contain no personal data
  createBooking:
    own: {resident: books for themselves, keeper: books at their facility for a resident who consented}
    any: {agent: 'books for a resident who consented; the consent is recorded'}
  listBookings:
    own: {resident: is the owner, keeper: manages the facility, agent: has a mandate from the resident, worker: works for the service}
    any: {operator: settles disputes}
  getBooking:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident, worker: works for the service}
    any: {operator: settles disputes, service: writes the confirmation email}
  confirmBooking:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident, worker: is the assigned worker and takes cash}
  createBookingCheckout:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  listBookingCheckouts:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: settles disputes}
  changeTime:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: covers for an absent keeper}
  cancelBooking:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: covers for an absent keeper}
  approveBooking:
    own: {keeper: manages the facility}
  refuseBooking:
    own: {keeper: manages the facility}
  getBookingCancellationTerms:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: covers for an absent keeper}
  settleDeposit:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  reportDamage:
    own: {resident: had the booking, keeper: manages the facility}
  listDamages:
    own: {resident: is the owner, keeper: manages the facility}
    any: {operator: settles disputes}
  refundBooking:
    own: {keeper: manages the facility}
    any: {operator: settles disputes}
  previewBookingRefund:
    own: {keeper: manages the facility}
    any: {operator: settles disputes}
  adjustBooking:
    any: {operator: settles what no rule covers}
  listBookingAdjustments:
    any: {operator: settles what no rule covers}
  correctBooking:
    own: {keeper: manages the facility}
    any: {operator: corrects what was recorded by mistake}
  listBookingCorrections:
    own: {resident: is the owner, keeper: manages the facility}
    any: {operator: settles disputes}
  getBookingContact:
    own: {keeper: calls the borrower; each read is audit-logged}
    any: {operator: covers for an absent keeper; each read is audit-logged}
  confirmSeries:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  approveSeries:
    own: {keeper: manages the facility}
  refuseSeries:
    own: {keeper: manages the facility}
  getSeries:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: settles disputes}
  cancelSeries:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  getSeriesCancellationTerms:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  createSeries:
    own: {resident: books for themselves, keeper: books at their facility for a resident who consented}
    any: {agent: 'books for a resident who consented; the consent is recorded'}
  joinWaitingList:
    own: {resident: joins for themselves, agent: has a mandate from the resident}
  listWaiting:
    own: {resident: owns the waiting list entry, agent: has a mandate from the resident}
  leaveWaitingList:
    own: {resident: owns the waiting list entry, agent: has a mandate from the resident}
  getAccessCode:
    own: {resident: is the owner, keeper: manages the facility, agent: has a mandate from the resident}
  openResource:
    own: {device: is the lock of the facility}
  listUnsentCodes:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  setOfflineCode:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  openDoor:
    own: {resident: is the owner, keeper: manages the facility}
  handOut:
    own: {keeper: manages the facility, worker: is the assigned worker}
    any: {operator: covers for an absent keeper}
  departForVisit:
    own: {keeper: works for the facility, worker: works for the service}
  listFreeSubstitutes:
    own: {keeper: manages the facility}
  sendSubstitute:
    own: {keeper: manages the facility}
  getVisitAddress:
    own: {resident: is the owner, keeper: is the assigned worker; each read is audit-logged, agent: created the booking or has a mandate from the resident, worker: is the assigned worker; each read is audit-logged}
  reportVisitAbsence:
    own: {keeper: is the assigned worker, worker: is the assigned worker}
  takeBack:
    own: {keeper: manages the facility, worker: is the assigned worker}
    any: {operator: covers for an absent keeper}
  listBorrowers:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  createBorrower:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  editBorrower:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  eraseBorrower:
    own: {keeper: manages the facility}
    any: {operator: covers for an absent keeper}
  listBorrowerLinks:
    own: {resident: has verified the record's phone number}
  previewBorrowerLink:
    own: {resident: has verified the record's phone number}
  acceptBorrowerLink:
    own: {resident: has verified the record's phone number}
  dismissBorrowerLink:
    own: {resident: has verified the record's phone number}
  lendAtDesk:
    own: {keeper: manages the facility}
  previewDeskLoan:
    own: {keeper: manages the facility}
  listLoanDays:
    public: a guest gets no resource that is limited to a group
  bookLoan:
    own: {resident: books for themselves, keeper: books at their facility for a resident who consented}
    any: {agent: 'books for a resident who consented; the consent is recorded'}
  listLoanDaysForMove:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  getRenewalTerms:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: covers for an absent keeper}
  renewLoan:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
    any: {operator: covers for an absent keeper}
  findBookingsByCode:
    any: {operator: answers a resident who phones}
  listUnderWay:
    any: {service: checks what blocks an erasure}
  getResidentRecord:
    any: {service: builds the personal data export}
  listFacilityAccounts:
    any: {operator: makes the payouts and receives cash}
  getFacilityAccount:
    own: {keeper: manages the facility}
    any: {operator: makes the payouts and receives cash}
  getFacilityAccountStatement:
    own: {keeper: manages the facility}
    any: {operator: makes the payouts and receives cash}
  exportFacilityAccountStatement:
    own: {keeper: manages the facility}
    any: {operator: makes the payouts and receives cash}
  listFacilityCashRefunds:
    own: {keeper: manages the facility}
    any: {operator: makes sure that refunds are paid}
  payFacilityCashRefund:
    own: {keeper: manages the facility}
    any: {operator: makes sure that refunds are paid}
  listFacilityTransfers:
    own: {keeper: manages the facility}
    any: {operator: makes the payouts and receives cash}
  reverseFacilityTransfer:
    any: {operator: corrects what was recorded by mistake}
  recordFacilityTransfer:
    any: {operator: makes the payouts and receives cash}
  getFreeTimesForMove:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
  getBookingMoveTerms:
    own: {resident: is the owner, keeper: manages the facility, agent: created the booking or has a mandate from the resident}
