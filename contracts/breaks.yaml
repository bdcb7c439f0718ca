# The deliberate breaks since the last release. docs/develop/testing.md describes the tests that read this list.
#   step:      the heading of the upgrade step in the first section of CHANGELOG.md
#   contracts: the differences that ReleasedContractsTest reports
#   sdk:       the names of sdk/names.txt that are gone
#   guides:    the step, as replacements in the last release's guides, which must then pass

- step: Rename the type of a recycling pickup
  sdk:
    - Pickup
    - pickupRefunds.refundPickup(pickupId, body) Pickup
    - pickupSupport.rebookPickup(pickupId, body) Pickup
    - pickups.amendPickup(pickupId, body) Pickup
    - pickups.cancelPickup(pickupId, body) Pickup
    - pickups.confirmPickup(pickupId, body) Pickup
    - pickups.getPickup(pickupId) Pickup
    - pickups.recordPickupOutcome(pickupId, body) Pickup
    - pickups.reportMissedPickup(pickupId) Pickup
    - pickups.requestPickup(body) Pickup

- step: Answer an import's questions
  contracts:
    - POST /v1/chains/{chainId}/import-trials uncounted has another pattern
    - POST /v1/chains/{chainId}/imports uncounted has another pattern
    - POST /v1/stores/{storeId}/import-trials uncounted has another pattern
    - POST /v1/stores/{storeId}/imports uncounted has another pattern
    - POST /v1/outlet-imports datum has another default
    - POST /v1/population-imports datum has another default
    - POST /v1/space-imports datum has another default

- step: State what Yike used to assume
  contracts:
    - POST /v1/couriers/coolBox has another default
    - POST /v1/population-estimates/importsOutlets has another default
    - PUT /v1/residents/{residentId}/desk-verification/phone is required

- step: Accept new kinds and reasons
  contracts:
    - GET /v1/services/{service}/bills/{day} 200/items[]/differences[]/movement is gone

- step: Name the bin
  contracts:
    - DELETE /v1/recycling-points/{pointId}/bins/{material} is gone
    - PUT /v1/recycling-points/{pointId}/bins/{material} is gone
    - putPointBin is no longer for operator
    - removePointBin is no longer for operator
  sdk:
    - BinVolume
    - points.putPointBin(pointId, material, body) RecyclingPoint
    - points.removePointBin(pointId, material) RecyclingPoint

- step: Upload photos
  contracts:
    - POST /v1/bookings/{bookingId}/damages/photo is gone
    - POST /v1/bookings/{bookingId}/take-back/units[]/photo is gone
    - POST /v1/facilities/{facilityId}/resources/photos has a lower maxItems
    - POST /v1/facilities/{facilityId}/resources/photos[] has a lower maxLength
    - POST /v1/facilities/{facilityId}/resources/photos[] has another pattern
    - POST /v1/pickup-quotes/items[]/photos has a lower maxItems
    - POST /v1/pickup-quotes/items[]/photos[] has a lower maxLength
    - POST /v1/pickup-quotes/items[]/photos[] has another pattern
    - POST /v1/stops/{stopId}/finish/photo is gone
    - PUT /v1/resources/{resourceId}/photos is gone
- step: Check night rates and loans at the desk
  contracts:
    - GET /v1/residents/{residentId}/under-way 200/cashRefunds is gone
