openapi: 3.1.0
info:
  title: Yike booking-service
  version: 1.0.0
  summary: Shared rooms and tools, their availability and their bookings.
  description: |
    A facility has opening hours, special days and a keeper. Its resources are rooms, which may have parts, and items,
    which have several identical units. A booking reserves one or more resources of one facility for one time range,
    atomically. Two bookings never have the same room or unit at the same time. Booking a room blocks its parts, and the
    reverse. A booking of items is assigned a unit, which may change until hand-out.

    A new booking is `held` for ten minutes and expires unless it is `confirmed`. If the resource requires approval, the
    booking becomes `requested` instead, and `confirmed` when the keeper approves it. It becomes `refused` if the keeper
    refuses it or does not decide in time. A change of time needs a new approval. A booking is `in_use` from the first
    door opening or the hand-out, and `completed` when its time is over or all items are returned. It becomes `no_show`
    if it does not start in time, and `overdue` if items are not returned in time.

    All rules use the facility's time zone. All times in requests and responses are instants. Durations are measured in
    local time: Monday from nine to five is eight hours and two days are two days, even across a daylight saving change.

    A request for a time that is already booked fails with 409 `taken`. The next free times are entries of `fields` with
    the code `next_free`, whose `message` is an ISO 8601 interval: `2026-11-26T12:00:00Z/2026-11-26T13:30:00Z`.

    Any request to create something for an erased resident fails with 403 `resident_forgotten`.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Facilities
    description: Facilities, rooms and items, managed by their keepers.
  - name: HolidayBookings
    description: The bookings that a new holiday would affect.
  - name: Units
    description: Individual units of an item resource.
  - name: FacilityChanges
    description: What has changed at a facility, for a client that keeps a copy.
  - name: FacilityImports
    description: A facility's lists, imported from spreadsheets.
  - name: FacilityMembers
    description: Residents who belong to a facility's groups, or ask to.
  - name: Markets
    description: Markets, festivals and flea markets, whose stalls residents book.
  - name: Availability
    description: Free times of resources.
  - name: Bookings
    description: Reservations of rooms and items.
  - name: BookingCheckouts
    description: Paying for a booking at WeChat Pay, Alipay or Stripe.
  - name: Borrowers
    description: A facility's own records of people, who need no account.
  - name: BorrowerLinks
    description: How a resident links such a record to their account.
  - name: DeskLoans
    description: Loans that a keeper records at the desk.
  - name: Loans
    description: Loans that count in days, and their renewals.
  - name: Series
    description: Recurring bookings.
  - name: Waiting
    description: The waiting list for times that are already booked.
  - name: Medicines
    description: Over-the-counter medicines, tracked by lot.
  - name: Cells
    description: Locker cells and their holds for orders and parcels.
  - name: Feeds
    description: Calendar feeds, availability feeds and CSV exports.
  - name: Money
    description: Fees, deposits and damage.
  - name: BookingRefunds
    description: Refunds, waivers and adjustments of bookings.
  - name: BookingCorrections
    description: Corrections by staff, and the resident's contact details.
  - name: Access
    description: Access codes, locks, hand-out and return.
  - name: Visits
    description: A worker's steps of a service at the resident's home.
  - name: Substitutes
    description: Sending a colleague to a visit.
  - name: BookingLookups
    description: Finding a booking by its code.
  - name: Residents
    description: Internal access to a resident's data for other services.
  - name: FacilityPayees
    description: The merchant accounts of facilities that are paid directly.
  - name: FacilityAccounts
    description: Balances, statements and transfers of facilities.
  - name: FacilityRefunds
    description: Cash that facilities have to pay back to residents.
  - name: FacilityAccountExports
    description: Those statements as CSV.
  - name: Moves
    description: Free times and prices for changing the time of a booking.
paths:
  /v1/facilities:
    post:
      tags: [Facilities]
      operationId: createFacility
      summary: Create a facility
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewFacility'}
            example: {name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}}
      responses:
        '201':
          description: Created.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Facility'}
              example: {facilityId: 01937f40-0000-7000-8000-0000000000f1, name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}, createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Facilities]
      operationId: listFacilities
      summary: List facilities, newest first
      description: Needs no access token.
      security: []
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: has, in: query, description: 'Only facilities in business that have a free locker cell, or a medicine box. Default: all facilities.', schema: {type: string, pattern: '^(free_cell|medicine)$'}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityPage'}
              example: {items: [{facilityId: 01937f40-0000-7000-8000-0000000000f1, name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}, createdAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Facilities]
      operationId: getFacility
      summary: Read a facility
      description: Needs no access token.
      security: []
      responses:
        '200':
          description: The facility.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Facility'}
              example: {facilityId: 01937f40-0000-7000-8000-0000000000f1, name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}, createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Facilities]
      operationId: editFacility
      summary: Edit a facility
      description: |-
        Bookings whose time the new hours close are cancelled for free, and waiting list entries for that time end. Their
        residents are notified. Bookings that have started are not affected. `cancelsAtMost` must allow that.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewFacility'}
            example: {name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Facility'}
              example: {facilityId: 01937f40-0000-7000-8000-0000000000f1, name: House by the canal, address: 12 Canal Street, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, zone: Asia/Shanghai, hours: {weekly: [{day: monday, from: '08:00', to: '22:00'}, {day: saturday, from: '09:00', to: '24:00'}], exceptions: [{date: '2026-12-25', reason: Cleaning, openings: []}]}, createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingsAffected'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/payment-terms:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [FacilityPayees]
      operationId: getFacilityPaymentTerms
      summary: Get a facility's merchant accounts
      description: Role `operator`.
      responses:
        '200':
          description: The facility's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityPaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_jsapi], merchants: [{provider: wechatpay, state: confirmed, ways: {wechat_jsapi: true}, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/payment-terms/merchants/{provider}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/FacilityMerchantProvider'}
    put:
      tags: [FacilityPayees]
      operationId: enterFacilityMerchantId
      summary: Enter a facility's merchant id
      description: Role `operator`. From now on, the facility's checkouts no longer pay the operator. A new or changed id is not used until it is confirmed.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FacilityMerchantIdEntry'}
            example: {merchantId: '1900000109'}
      responses:
        '200':
          description: The facility's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityPaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_jsapi], merchants: [{provider: wechatpay, state: confirmed, ways: {wechat_jsapi: true}, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityMerchantIdRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [FacilityPayees]
      operationId: removeFacilityMerchantId
      summary: Remove a facility's merchant id
      description: Role `operator`. Without any id, checkouts pay the operator again. Refunds of earlier payments still come from the account that received them.
      responses:
        '200':
          description: The facility's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityPaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_jsapi], merchants: [{provider: wechatpay, state: confirmed, ways: {wechat_jsapi: true}, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/payment-terms/merchants/{provider}/confirmation:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/FacilityMerchantProvider'}
    put:
      tags: [FacilityPayees]
      operationId: confirmFacilityMerchantId
      summary: Confirm a facility's merchant id
      description: Role `operator`. Check at the provider that the account belongs to the facility, then send the id a second time. A Stripe account is read at Stripe, and must be able to take payments. Confirming again updates its `warnings`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FacilityMerchantIdEntry'}
            example: {merchantId: '1900000109'}
      responses:
        '200':
          description: The facility's terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityPaymentTerms'}
              example: {paidDirectly: true, checkoutWays: [wechat_jsapi], merchants: [{provider: wechatpay, state: confirmed, ways: {wechat_jsapi: true}, merchantId: '1900000109', confirmedAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityMerchantIdRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/members:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [FacilityMembers]
      operationId: listFacilityMembers
      summary: List a facility's members
      description: Returns the residents who belong to a group or have asked to, ordered by ID. Borrowers without an account are only in `listBorrowers`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: q, in: query, description: 'Only members whose name contains this text, ignoring case. Default: all.', schema: {type: string, minLength: 1, maxLength: 100}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityMemberPage'}
              example: {items: [{residentId: 01937f40-0000-7000-8000-0000000000d1, groups: [elderly], name: Wang Xiulan, requested: false}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/membership-requests:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [FacilityMembers]
      operationId: requestFacilityMembership
      summary: Ask to join a facility's groups
      description: |-
        Puts the resident on the keeper's list of members, with `requested`. The request grants nothing: the keeper answers it by setting the resident's groups. Repeating it only updates the name.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/FacilityMembershipRequest'}
            example: {name: Wang Xiulan}
      responses:
        '200':
          description: The resident's entry.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Member'}
              example: {residentId: 01937f40-0000-7000-8000-0000000000d1, groups: [], name: Wang Xiulan, requested: true}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MandateRequired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/members/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/ResidentId'}
    put:
      tags: [Facilities]
      operationId: setMember
      summary: Set a resident's groups
      description: |-
        A resource can be restricted to groups. An empty list removes the resident from all groups and from the list of members. Either answers the resident's membership request. The edit cancels, free of charge, the upcoming bookings that needed a removed group, and ends such waiting list entries.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberEdit'}
            example: {groups: [elderly]}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Member'}
              example: {residentId: 01937f40-0000-7000-8000-0000000000d1, groups: [elderly]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingsAffected'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/resources:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Facilities]
      operationId: createResource
      summary: Create a room or an item resource
      description: |-
        A room with a `parentId` is a part of that room. A room with upcoming bookings cannot be divided.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewResource'}
            example: {kind: room, name: Kitchen, features: [step_free, oven], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: []}
      responses:
        '201':
          description: Created.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Resource'}
              example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, facilityId: 01937f40-0000-7000-8000-0000000000f1, kind: room, name: Kitchen, features: [step_free, oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [], retired: false, units: [], parts: [], createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ResourceConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ResourceRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Facilities]
      operationId: listResources
      x-complete: true
      summary: List a facility's resources
      description: |-
        Returns all resources, sorted by name. Needs no access token. Without one, resources that are limited to a group are left out, and so are `lockId`, `photos` and `rules.kept`.
      security: []
      responses:
        '200':
          description: The resources.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResourceList'}
              example: {items: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, facilityId: 01937f40-0000-7000-8000-0000000000f1, kind: room, name: Kitchen, features: [step_free, oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [], retired: false, units: [], parts: [], createdAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/changes:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [FacilityChanges]
      operationId: getFacilityChanges
      summary: Read the bookings and resources that have changed
      description: |-
        Keeps a copy of a facility's bookings and resources up to date. Request a `revision` first, then load the lists, and then poll with the latest `revision` as `since`. Each booking and resource is returned whole, as it is now, and may be repeated.

        If `complete` is false, load the lists again and continue from the new `revision`. That happens without `since`, with a revision that is unknown or more than an hour old, after a restart of the database, and after more than 1,000 bookings or resources have changed.
      parameters:
        - {name: since, in: query, description: 'The `revision` of the previous response.', schema: {type: string, maxLength: 4000}}
      responses:
        '200':
          description: The changes.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityChanges'}
              example: {revision: '1795510800-48213', complete: true, bookings: [], resources: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/imports/{list}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {name: list, in: path, required: true, schema: {$ref: '#/components/schemas/FacilityList'}, description: What the file lists., example: tools}
    post:
      tags: [FacilityImports]
      operationId: importFacilityList
      summary: Import a list from a CSV file or a workbook
      description: |-
        Imports the file in one transaction. Columns are found by their headings and content. Missing rows and empty cells remove nothing, so importing a file again has no effect. The limits are 20,000 rows and 8 MB.

        A dry run returns the `questions` that the file leaves open. Each names the query parameter that takes its answer. An import without a needed answer fails with 400, and lists the options.

        - `tools`: a row is one unit, or has a quantity. Rows with the same name, ignoring case, form one tool. A unit is found again by its label, and units without one are numbered. The label `B` with the quantity 3 gives `B`, `B-2` and `B-3`. A status applies only to new units. A new tool without loan days in the file gets the facility's `loanDefaults`.
        - `rooms`: a room is found again by its name. A row may give its capacity, its price and the room that it is a part of.
        - `borrowers`: a borrower is found again by member number, or else by name and phone number. Groups are added. No other column is stored, and no number is looked up among accounts.
        - `loans`: a row has a unit's label, its borrower, and its first and due day. It is recorded as a loan that began earlier, and an unknown borrower is added. Returned loans are skipped, and running ones stay as they are.
      parameters:
        - {name: trial, in: query, description: 'Dry run: reads the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {name: columns, in: query, description: 'Assigns the file''s columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to detect it. Default: `auto` for all.', schema: {type: string, maxLength: 4000, pattern: '^[A-Za-z,]*$'}}
        - {name: decimalMark, in: query, description: "How to read a number such as `1.250`: `point` or `comma` is the decimal mark. Default: what the file's other numbers show, else the custom of the city's country.", schema: {type: string, pattern: '^(point|comma)$'}}
        - {name: encoding, in: query, description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`.", schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}}
        - {name: sheet, in: query, description: 'The name of the sheet to import, or `*` for all sheets with the same headings. Default: the sheet that fits best.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {name: branch, in: query, description: 'The site whose rows are imported, or `*` for all rows. Required if the file names several sites.', schema: {type: string, minLength: 1, maxLength: 200}}
        - {name: otherStatus, in: query, description: 'What an unknown status word means for a unit: `good`, `damaged`, or `skip` to leave it out. Required if the file has such words.', schema: {type: string, pattern: '^(good|damaged|skip)$'}}
        - {name: pricePer, in: query, description: 'What the price column is: a fee per `booking`, `hour` or `day`, a `deposit`, or `none` of these, such as a replacement cost. Required if the file has prices.', schema: {type: string, pattern: '^(none|booking|hour|day|deposit)$'}}
        - {name: descriptions, in: query, description: 'Whether to `publish` the descriptions to residents, without their HTML, or to `skip` them. Required if the file has any, because they can hold staff notes.', schema: {type: string, pattern: '^(publish|skip)$'}}
        - {name: dateOrder, in: query, description: 'Whether a date such as `01/02/2027` begins with the `day` or the `month`. Required if both fit all dates of the file.', schema: {type: string, pattern: '^(day|month)$'}}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              label,name,categories
              T-001,Pipe wrench,Plumbing
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: What the file changed, or would change.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityImport'}
              example: {added: 1, changed: 0, unchanged: 0, unitsAdded: 1, questions: [], reading: {encoding: UTF-8, encodings: [UTF-8], decimalMark: point, headingLine: 1, fields: [name], columns: [], sampleRows: [], skippedCount: 0, skippedRows: []}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityImportRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/cells:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Cells]
      operationId: createCell
      summary: Create a locker cell
      description: |-
        A facility with cells is a locker. A cell's label must be unique within the facility.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCell'}
            example: {label: A-07, size: medium, lockId: bank-3-door-7, offlineCode: '90412277'}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cell'}
              example: {cellId: 01937f40-0000-7000-8000-0000000000b7, facilityId: 01937f40-0000-7000-8000-0000000000f1, label: A-07, size: medium, free: true, retired: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CellRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Cells]
      operationId: listCells
      x-complete: true
      summary: List locker cells
      description: |-
        Returns the cells sorted by label, and whether each is free. The response does not identify who holds a cell.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellList'}
              example: {items: [{cellId: 01937f40-0000-7000-8000-0000000000b7, facilityId: 01937f40-0000-7000-8000-0000000000f1, label: A-07, size: medium, free: true, retired: false}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cells/{cellId}:
    parameters:
      - {$ref: '#/components/parameters/CellId'}
    put:
      tags: [Cells]
      operationId: editCell
      summary: Edit a locker cell
      description: |-
        The size and label cannot be changed. A retired cell accepts no new holds, but its contents can still be collected.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellEdit'}
            example: {lockId: bank-3-door-7, offlineCode: '11725540', retired: false}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Cell'}
              example: {cellId: 01937f40-0000-7000-8000-0000000000b7, facilityId: 01937f40-0000-7000-8000-0000000000f1, label: A-07, size: medium, free: true, retired: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LockTaken'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/cell-openings:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Cells]
      operationId: openCellByCode
      summary: Open a cell with a code
      description: |-
        Called by the locker's keypad. The same code reopens the door for five minutes, in case it closes too early, and then expires. An emptied cell stays held until then. After five wrong codes at one locker within 15 minutes, further codes fail with 409 `door_locked` until that period ends. A legitimate user can still open a cell during the lockout: by sending `cell`, which wrong codes for other cells do not lock, or with a code that was read in the last two hours.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellOpeningTry'}
            example: {code: '482913'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellOpening'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, cell: A-07, use: collect}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellDoorLocked'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CellCodeWrong'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/parcels:
    post:
      tags: [Cells]
      operationId: createParcel
      summary: Hold a cell for a parcel
      description: |-
        Called by a carrier, which is represented as a fleet. The carrier gets a code to deposit the parcel. After the deposit, the resident and their named collectors get a code to collect it. If it is not collected in time, the carrier gets a code to take it back.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewParcel'}
            example: {fleetId: 01937f40-0000-7000-8000-0000000000fe, facilityId: 01937f40-0000-7000-8000-0000000000f1, size: medium, residentId: 01937f40-0000-7000-8000-0000000000d1, reference: SF1029384756}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: held, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/CellsFull'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ParcelRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/parcels/outgoing:
    post:
      tags: [Cells]
      operationId: sendParcel
      summary: Hold a cell for an outgoing parcel
      description: |-
        Called by a resident, who can have three outgoing parcels at a time. The resident gets a code to deposit the parcel. After the deposit, the named carrier gets a code to collect it. If it is not collected in time, the resident gets a code to take it back.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutgoingParcel'}
            example: {fleetId: 01937f40-0000-7000-8000-0000000000fe, facilityId: 01937f40-0000-7000-8000-0000000000f1, size: medium, reference: SF1029384756}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: parcel, sent: true, fleetId: 01937f40-0000-7000-8000-0000000000fe, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: held, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/CellsFull'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/ParcelRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds:
    get:
      tags: [Cells]
      operationId: listCellHolds
      summary: List cell holds
      description: |-
        Returns, newest first, the caller's own holds, holds the caller may collect, holds at a keeper's lockers, or holds of residents who gave an agent a mandate.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: state
          in: query
          required: false
          description: Filters by state.
          schema: {$ref: '#/components/schemas/CellHoldState'}
        - name: orderId
          in: query
          required: false
          description: Filters by order.
          schema: {type: string, format: uuid}
        - {name: residentId, in: query, required: false, description: Filters by the resident who may collect or who sends. An agent passes the resident it acts for., schema: {type: string, format: uuid}}
        - {name: open, in: query, description: '`true` for only the holds that are not `released`, and `false` for the others. Default: both.', schema: {type: boolean}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHoldPage'}
              example: {items: [{holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: stored, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds/{holdId}:
    parameters:
      - {$ref: '#/components/parameters/HoldId'}
    get:
      tags: [Cells]
      operationId: getCellHold
      summary: Read a cell hold
      description: |-
        Returns the current state of the hold.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: stored, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds/{holdId}/code:
    parameters:
      - {$ref: '#/components/parameters/HoldId'}
    get:
      tags: [Cells]
      operationId: getCellCode
      summary: Read a cell's code
      description: |-
        Returns the caller's currently valid code: to deposit, to collect, or to take back uncollected contents. A platform or an agent can read it while the resident authorises it to act for them. Each code expires five minutes after its first use. `offlineCode` is stored in the lock, for use when the lock provider is unavailable.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellCode'}
              example: {code: '482913', use: collect, cell: A-07, validUntil: '2026-11-26T09:00:00Z', offlineCode: '90412277'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NoCellCode'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds/{holdId}/open:
    parameters:
      - {$ref: '#/components/parameters/HoldId'}
    post:
      tags: [Cells]
      operationId: openCell
      summary: Open a cell remotely
      description: |-
        Available to any caller who may read the cell's code. It has the same effect as entering the code, and can be repeated within five minutes. If the lock provider is unavailable, the request fails with 503 `lock_unreachable`. In that case, open the lock with its offline code and report that with `byOfflineCode`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellOpeningWish'}
            example: {byOfflineCode: false}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellOpening'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, cell: A-07, use: collect}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellOpenConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds/{holdId}/release:
    parameters:
      - {$ref: '#/components/parameters/HoldId'}
    post:
      tags: [Cells]
      operationId: releaseCell
      summary: Release a cell
      description: |-
        The carrier can release a cell before the deposit. The collector can release it after collection, which frees the cell before the five-minute reopening period ends.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: released, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellNotHeld'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/cell-holds/{holdId}/collectors/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/HoldId'}
      - {$ref: '#/components/parameters/ResidentId'}
    put:
      tags: [Cells]
      operationId: nameCollector
      summary: Add a collector
      description: |-
        The collector can read the code and open the cell, like the resident.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: stored, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CellCollectConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Cells]
      operationId: dropCollector
      summary: Remove a collector
      description: |-
        The current code is revoked and replaced, because the collector may have read it.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CellHold'}
              example: {holdId: 01937f40-0000-7000-8000-0000000000a9, purpose: order, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Lockers by the canal, point: {lat: 31.2304, lng: 121.4737, datum: wgs84}, cell: A-07, size: medium, state: stored, orderId: 01937f3c-0000-7000-8000-000000000001, residentId: 01937f40-0000-7000-8000-0000000000d1, collectors: [], endsAt: '2026-11-26T09:00:00Z', createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Medicines]
      operationId: createMedicine
      summary: Create a medicine
      description: |-
        Only over-the-counter medicines are accepted.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewMedicine'}
            example: {name: Paracetamol 500 mg, overTheCounter: true, perPersonPerDay: 4, perDay: 40}
      responses:
        '201':
          description: Success.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Medicine'}
              example: {medicineId: 01937f40-0000-7000-8000-0000000000e8, facilityId: 01937f40-0000-7000-8000-0000000000f1, name: Paracetamol 500 mg, perPersonPerDay: 4, perDay: 40, retired: false, available: 24, nextExpiry: '2027-03-01', createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/MedicineRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Medicines]
      operationId: listMedicines
      x-complete: true
      summary: List medicines
      description: |-
        Returns the medicines sorted by name, each with its stock that is neither expired nor recalled.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MedicineList'}
              example: {items: [{medicineId: 01937f40-0000-7000-8000-0000000000e8, facilityId: 01937f40-0000-7000-8000-0000000000f1, name: Paracetamol 500 mg, perPersonPerDay: 4, perDay: 40, retired: false, available: 24, nextExpiry: '2027-03-01', createdAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicine-codes:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Medicines]
      operationId: issueMedicineCode
      summary: Issue a medicine box code
      description: |-
        The code identifies the resident, who enters it at the box or gives it to the keeper. It is valid for ten minutes and one use, and replaces any previous code.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MedicineCode'}
              example: {code: '482913', validUntil: '2026-11-26T10:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicine-codes/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/ResidentId'}
    post:
      tags: [Medicines]
      operationId: issueMedicineCodeFor
      summary: Issue a medicine box code on behalf of a resident
      description: |-
        Requires the role `agent` and a mandate from the resident. The agent passes the code to the resident, who enters it at the box. It replaces any previous code.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MedicineCode'}
              example: {code: '482913', validUntil: '2026-11-26T10:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/dispensings:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Medicines]
      operationId: listOwnDispensings
      summary: List the caller's dispensings, newest first
      description: |-
        Returns the medicines dispensed to the calling resident at this facility.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DispensingPage'}
              example: {items: [{dispensingId: 01937f40-0000-7000-8000-0000000000ea, medicineId: 01937f40-0000-7000-8000-0000000000e8, residentId: 01937f40-0000-7000-8000-0000000000d1, medicineName: Paracetamol 500 mg, quantity: 2, parts: [{lotId: 01937f40-0000-7000-8000-0000000000e9, code: L-2291, quantity: 2}], at: '2026-11-26T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines/{medicineId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/MedicineId'}
    put:
      tags: [Medicines]
      operationId: editMedicine
      summary: Edit a medicine
      description: |-
        A retired medicine is no longer dispensed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MedicineEdit'}
            example: {name: Paracetamol 500 mg, perPersonPerDay: 2, perDay: 40, retired: false}
      responses:
        '200':
          description: Success.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Medicine'}
              example: {medicineId: 01937f40-0000-7000-8000-0000000000e8, facilityId: 01937f40-0000-7000-8000-0000000000f1, name: Paracetamol 500 mg, perPersonPerDay: 4, perDay: 40, retired: false, available: 24, nextExpiry: '2027-03-01', createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines/{medicineId}/lots:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/MedicineId'}
    post:
      tags: [Medicines]
      operationId: addLot
      summary: Add a lot
      description: |-
        A lot is not dispensed on or after its expiry date.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLot'}
            example: {code: L-2291, expiresOn: '2027-03-01', quantity: 24}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lot'}
              example: {lotId: 01937f40-0000-7000-8000-0000000000e9, medicineId: 01937f40-0000-7000-8000-0000000000e8, code: L-2291, expiresOn: '2027-03-01', received: 24, remaining: 24}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/LotConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LotRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Medicines]
      operationId: listLots
      x-complete: true
      summary: List lots
      description: |-
        Returns the lots sorted by expiry date, earliest first.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LotList'}
              example: {items: [{lotId: 01937f40-0000-7000-8000-0000000000e9, medicineId: 01937f40-0000-7000-8000-0000000000e8, code: L-2291, expiresOn: '2027-03-01', received: 24, remaining: 24}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines/{medicineId}/lots/{lotId}/recall:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/MedicineId'}
      - {$ref: '#/components/parameters/LotId'}
    post:
      tags: [Medicines]
      operationId: recallLot
      summary: Recall a lot
      description: |-
        A recalled lot is no longer dispensed. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LotRecall'}
            example: {reason: Recalled by the maker}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Lot'}
              example: {lotId: 01937f40-0000-7000-8000-0000000000e9, medicineId: 01937f40-0000-7000-8000-0000000000e8, code: L-2291, expiresOn: '2027-03-01', received: 24, remaining: 24, recalled: Recalled by the maker}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines/{medicineId}/box-dispensings:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/MedicineId'}
    post:
      tags: [Medicines]
      operationId: dispenseFromBox
      summary: Dispense a medicine from the box
      description: |-
        Called by the medicine box. The resident enters a code (`POST /v1/facilities/{facilityId}/medicine-codes`), or the box identifies the resident itself. The lot that expires first is used first. Either the full quantity is dispensed or nothing.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDispensing'}
            example: {residentId: 01937f40-0000-7000-8000-0000000000d1, quantity: 2}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Dispensing'}
              example: {dispensingId: 01937f40-0000-7000-8000-0000000000ea, medicineId: 01937f40-0000-7000-8000-0000000000e8, residentId: 01937f40-0000-7000-8000-0000000000d1, quantity: 2, parts: [{lotId: 01937f40-0000-7000-8000-0000000000e9, code: L-2291, quantity: 2}], at: '2026-11-26T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DispenseConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DispenseRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/medicines/{medicineId}/dispensings:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/MedicineId'}
    post:
      tags: [Medicines]
      operationId: dispense
      summary: Dispense a medicine at the counter
      description: |-
        Called by the keeper. The lot that expires first is used first. Either the full quantity is dispensed or nothing.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDispensing'}
            example: {residentId: 01937f40-0000-7000-8000-0000000000d1, quantity: 2}
      responses:
        '201':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Dispensing'}
              example: {dispensingId: 01937f40-0000-7000-8000-0000000000ea, medicineId: 01937f40-0000-7000-8000-0000000000e8, residentId: 01937f40-0000-7000-8000-0000000000d1, quantity: 2, parts: [{lotId: 01937f40-0000-7000-8000-0000000000e9, code: L-2291, quantity: 2}], at: '2026-11-26T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DispenseConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DispenseRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Medicines]
      operationId: listDispensings
      summary: List a medicine's dispensings, newest first
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DispensingPage'}
              example: {items: [{dispensingId: 01937f40-0000-7000-8000-0000000000ea, medicineId: 01937f40-0000-7000-8000-0000000000e8, residentId: 01937f40-0000-7000-8000-0000000000d1, quantity: 2, parts: [{lotId: 01937f40-0000-7000-8000-0000000000e9, code: L-2291, quantity: 2}], at: '2026-11-26T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/holiday-bookings:
    get:
      tags: [HolidayBookings]
      operationId: listHolidayBookings
      x-complete: true
      summary: List the bookings that new holidays would affect
      description: >-
        Lists the bookings whose time would be closed, at the facilities that follow the holidays. It changes nothing.
      parameters:
        - name: dates
          in: query
          required: true
          description: The days that would become holidays, separated by commas.
          schema: {type: string, maxLength: 4100, pattern: '^[0-9,-]+$'}
          example: '2027-01-01,2027-05-01'
      responses:
        '200':
          description: The bookings, earliest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolidayBookings'}
              example: {items: [{bookingId: 0193a000-0000-7000-8000-000000000001, facilityName: Community Hall, start: '2027-01-01T09:00:00Z', returnMoves: false}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/markets:
    get:
      tags: [Markets]
      operationId: listMarkets
      summary: List upcoming markets
      description: |-
        A market is a facility with stalls: a resource of kind `items` with the feature `stall`. Each opening period of the facility is one date of the market. Returns at most 20 markets with their next 20 dates, nearest first, or by name if no location is given. A market without a date is left out. The response has no names of residents, and needs no access token.
      security: []
      parameters:
        - {name: lat, in: query, required: false, description: Latitude in degrees. Requires `lng`., schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
        - {name: lng, in: query, required: false, description: Longitude in degrees. Requires `lat`., schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
        - {name: datum, in: query, required: false, description: Coordinate system of `lat` and `lng`., schema: {$ref: '#/components/schemas/Datum'}}
        - {name: withinMetres, in: query, required: false, description: 'Search radius around the location, in metres. Default: 3000.', schema: {type: integer, format: int32, minimum: 1, maximum: 50000, default: 3000}}
        - {name: withinDays, in: query, required: false, description: 'Only dates that start within this many days. Default: 400, the longest booking horizon.', schema: {type: integer, format: int32, minimum: 1, maximum: 400, default: 400}}
        - {name: facilityId, in: query, required: false, description: Only this market. The location is then ignored., schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The markets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MarketList'}
              example: {items: [{facilityId: 01937f40-0000-7000-8000-0000000000f2, name: Canal flea market, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, zone: Asia/Shanghai, distanceMetres: 420, dates: [{date: '2026-11-28', start: '2026-11-28T01:00:00Z', end: '2026-11-28T06:00:00Z', stalls: 20, freeStalls: 18, waiting: 0, signs: [Picture books, Home-made jam], bookable: [{resourceId: 01937f40-0000-7000-8000-0000000000a3, freeStalls: 18}]}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-services:
    get:
      tags: [Availability]
      operationId: getBookingServices
      summary: Get the booking services that the city offers
      description: Lets a client hide what the city has not set up. Retired facilities and retired resources do not count. Needs no access token.
      security: []
      responses:
        '200':
          description: The kinds on offer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingServices'}
              example: {rooms: true, tools: true, medicine: false, lockers: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources:
    get:
      tags: [Availability]
      operationId: searchResources
      summary: Search resources
      description: |-
        Returns resources nearest first, or sorted by name if no location is given. Filters by kind, by features (all must match) and by availability: with `from` and `until`, only resources that can be booked for `minutes` with a start in that range. For "free near me in the next hour", send a location, now and one hour from now. Every filter applies before the limit. Services at home are returned only with `feature=visit`; their own `visitMetres` then replaces `withinMetres`. Needs no access token. Without one, resources that are limited to a group are left out.
      security: []
      parameters:
        - {name: lat, in: query, required: false, description: Latitude in degrees. Requires `lng`., schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
        - {name: lng, in: query, required: false, description: Longitude in degrees. Requires `lat`., schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
        - {name: datum, in: query, required: false, description: Coordinate system of `lat` and `lng`., schema: {$ref: '#/components/schemas/Datum'}}
        - {name: withinMetres, in: query, required: false, description: 'Search radius around the location, in metres. Default: 2000.', schema: {type: integer, format: int32, minimum: 1, maximum: 50000, default: 2000}}
        - {name: kind, in: query, required: false, schema: {$ref: '#/components/schemas/ResourceKind'}, description: 'Only resources of this kind. Default: all kinds.'}
        - {name: feature, in: query, required: false, description: A required feature. Repeat the parameter to require several., schema: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Feature'}}}
        - {name: from, in: query, required: false, description: Start of the range in which the booking would start. Requires `until`., schema: {type: string, format: date-time}, example: '2026-11-26T10:00:00Z'}
        - {name: until, in: query, required: false, description: 'End of that range, at most 14 days after `from`. Requires `from`.', schema: {type: string, format: date-time}, example: '2026-11-26T11:00:00Z'}
        - {name: minutes, in: query, required: false, description: 'Booking duration in minutes. Default: the resource''s minimum duration, or the whole loan of a tool with `loanDays`.', schema: {type: integer, format: int32, minimum: 5, maximum: 43200}}
        - {name: quantity, in: query, required: false, description: 'Number of units needed at the same time, for items. Default: 1.', schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1}}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: q, in: query, required: false, description: 'Search words. They match names, categories, details and facility names, also by pinyin, synonym or with a typo. The best match comes first.', schema: {type: string, minLength: 1, maxLength: 60}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {name: category, in: query, required: false, description: 'Only resources in this category, ignoring case. Default: all.', schema: {type: string, minLength: 1, maxLength: 60}}
        - {name: people, in: query, required: false, description: 'Only resources that hold this many people. Those without a capacity come last. Default: any capacity.', schema: {type: integer, format: int32, minimum: 1, maximum: 10000}}
        - {name: withoutFeature, in: query, required: false, description: 'A feature that the resources must not have, such as `stall`. Repeat the parameter to exclude several. Default: none.', schema: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Feature'}}}
      responses:
        '200':
          description: The matching resources.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundList'}
              example: {items: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: House by the canal, location: {lat: 31.2304, lng: 121.4737, datum: wgs84}, kind: room, name: Kitchen, features: [step_free, oven], distanceMetres: 420, free: {start: '2026-11-26T10:00:00Z', end: '2026-11-26T12:00:00Z'}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '422': {$ref: '#/components/responses/RangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    get:
      tags: [Facilities]
      operationId: getResource
      summary: Read a resource
      description: Needs no access token. Without one, a resource that is limited to a group returns 404, and `lockId`, `photos` and `rules.kept` are left out.
      security: []
      responses:
        '200':
          description: The resource.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Resource'}
              example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, facilityId: 01937f40-0000-7000-8000-0000000000f1, kind: room, name: Kitchen, features: [step_free, oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [], retired: false, units: [], parts: [], createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Facilities]
      operationId: editResource
      summary: Edit a resource
      description: |-
        A retired resource accepts no new bookings, and keeps the existing ones. A new blackout cancels the bookings that
        it overlaps for free, and ends the waiting list entries. `cancelsAtMost` must allow that.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResourceEdit'}
            example: {name: Kitchen, features: [oven], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [{start: '2026-12-24T00:00:00Z', end: '2026-12-27T00:00:00Z'}], retired: false}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Resource'}
              example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, facilityId: 01937f40-0000-7000-8000-0000000000f1, kind: room, name: Kitchen, features: [step_free, oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [], retired: false, units: [], parts: [], createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ResourceEditConflict'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RulesRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resource-photos/{photoId}:
    get:
      tags: [Facilities]
      operationId: getResourcePhoto
      summary: Get the link to a room's or tool's photo
      description: Needs no access token. Returns 404 unless the photo is on a resource that is in service and not limited to a group. The link expires after 10 minutes.
      security: []
      parameters:
        - {name: photoId, in: path, required: true, description: One of a resource's `photoIds`., schema: {type: string, format: uuid}, example: 0199b3a0-0000-7000-8000-0000000000f1}
      responses:
        '200':
          description: The link.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ResourcePhoto'}
              example: {link: '/v1/photos/0199b3a0-0000-7000-8000-0000000000f1/content?expires=1795424400&signature=c2lnbmF0dXJl', linkExpiresAt: '2026-11-23T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/units:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    post:
      tags: [Units]
      operationId: addUnit
      summary: Add a unit to an item resource
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewUnit'}
            example: {code: DRILL-07, condition: good}
      responses:
        '201':
          description: Added.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unit'}
              example: {unitId: 01937f40-0000-7000-8000-0000000000b1, resourceId: 01937f40-0000-7000-8000-0000000000a1, code: DRILL-07, condition: good, retired: false, status: on_shelf}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/UnitConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/UnitRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/units/{unitId}:
    parameters:
      - {$ref: '#/components/parameters/UnitId'}
    put:
      tags: [Units]
      operationId: editUnit
      summary: Edit a unit
      description: |-
        The bookings of a damaged or retired unit move to other units. Retiring fails if they cannot all be reassigned, unless the unit is `lost`. A booking that gets no other unit is delayed: its resident is notified, can cancel for free, and is notified again once a unit is repaired, added or returned. A unit that is handed out can be marked as damaged, but not retired.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/UnitEdit'}
            example: {condition: worn, retired: false}
      responses:
        '200':
          description: Edited.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unit'}
              example: {unitId: 01937f40-0000-7000-8000-0000000000b1, resourceId: 01937f40-0000-7000-8000-0000000000a1, code: DRILL-07, condition: good, retired: false, status: on_shelf}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/UnitNeeded'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/availability:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    get:
      tags: [Availability]
      operationId: getFreeTimes
      summary: Get a resource's availability
      description: |-
        Returns the time ranges in which the resource's rules allow a booking, for at most 100 days per request. A booking must start on a step and end in the same range. For a resource that may be kept overnight, ranges include closed hours, but a booking must start and end while the facility is open. Buffers are accounted for. Needs no access token. Without one, a resource that is limited to a group returns 404.
      security: []
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-26T00:00:00Z', description: Start of the time range.}
        - {name: until, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-27T00:00:00Z', description: End of the time range.}
        - {name: quantity, in: query, required: false, description: 'Number of units needed at the same time, for items. Default: 1.', schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1}}
      responses:
        '200':
          description: Free time ranges, earliest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, zone: Asia/Shanghai, free: [{start: '2026-11-26T00:00:00Z', end: '2026-11-26T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/RangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/calendars:
    post:
      tags: [Feeds]
      operationId: createCalendar
      summary: Create a calendar link
      description: |-
        A resident gets a calendar of their bookings, and a keeper gets the calendar of a resource. Anyone with the link can read the calendar until the link is revoked. The link's secret is not stored.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewCalendar'}
            example: {}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Calendar'}
              example: {calendarId: 01937f40-0000-7000-8000-0000000000ec, residentId: 01937f40-0000-7000-8000-0000000000d1, path: /v1/calendar-feeds/01937f40000070008000-0000000000ec.q0b3, revoked: false, createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CalendarRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Feeds]
      operationId: listCalendars
      summary: List calendar links, newest first
      description: |-
        Returns a resident's own links, and the links of resources at a keeper's facilities, without their secrets.
      responses:
        '200':
          description: The links.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CalendarList'}
              example: {items: [{calendarId: 01937f40-0000-7000-8000-0000000000ec, residentId: 01937f40-0000-7000-8000-0000000000d1, revoked: false, createdAt: '2026-11-23T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/calendars/{calendarId}/revoke:
    parameters:
      - {name: calendarId, in: path, required: true, schema: {type: string, format: uuid}, example: 01937f40-0000-7000-8000-0000000000ec, description: The ID of the calendar link.}
    post:
      tags: [Feeds]
      operationId: revokeCalendar
      summary: Revoke a calendar link
      responses:
        '200':
          description: Revoked.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Calendar'}
              example: {calendarId: 01937f40-0000-7000-8000-0000000000ec, residentId: 01937f40-0000-7000-8000-0000000000d1, revoked: true, createdAt: '2026-11-23T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/calendar-feeds/{token}:
    parameters:
      - {name: token, in: path, required: true, schema: {type: string, minLength: 10, maxLength: 200, pattern: '^[A-Za-z0-9._-]+$'}, example: 01937f4000007000.q0b3, description: The secret token from the calendar link's `path`.}
    get:
      tags: [Feeds]
      operationId: getCalendarFeed
      summary: Read a calendar feed
      description: |-
        Returns the bookings from one month ago onwards as iCalendar (RFC 5545), at most the latest 10,000. The link is the credential; no access token is needed. A resource's calendar contains no names. An invalid or revoked link is treated as not found. With the last `ETag` in `If-None-Match`, the calendar is returned only if it has changed.
      security: []
      responses:
        '200':
          description: The calendar.
          headers:
            ETag: {description: 'Version of the calendar, for `If-None-Match`.', schema: {type: string}}
          content:
            text/calendar:
              schema: {type: string}
        '304':
          description: Not modified.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/availability-feed:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Feeds]
      operationId: getAvailabilityFeed
      summary: Get a facility's availability feed
      description: |-
        Returns the free time ranges of all resources for the next 7 days. An aggregator can poll it once a minute instead of querying each resource.
      responses:
        '200':
          description: The feed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AvailabilityFeed'}
              example: {lastUpdated: '2026-11-26T10:00:00Z', ttlSeconds: 60, data: {resources: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, kind: room, name: Kitchen, availabilities: [{from: '2026-11-26T10:00:00Z', until: '2026-11-26T12:00:00Z'}]}]}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/bookings-export:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Feeds]
      operationId: exportBookings
      summary: Export a facility's bookings as CSV
      description: |-
        Exports the bookings that overlap the time range (at most 400 days and 50,000 bookings), earliest first. The format is RFC 4180 in UTF-8 with a byte order mark, with times in the facility's time zone. Values that a spreadsheet would treat as formulas are escaped.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-01T00:00:00Z', description: Start of the time range.}
        - {name: until, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-12-01T00:00:00Z', description: End of the time range.}
      responses:
        '200':
          description: The CSV file.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/RangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings:
    post:
      tags: [Bookings]
      operationId: createBooking
      summary: Create a booking
      description: |-
        Holds all lines for ten minutes, or none. A resident books for themselves. A keeper or an agent specifies the resident and how they consented; an agent with a mandate (from identity-service) may omit the consent. An agent can read, confirm, change and cancel the bookings it created. With a mandate, it can do so for all of the resident's bookings, and can read access codes to pass them to the resident.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBooking'}
            example: {start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1}]}
      responses:
        '201':
          description: Held.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: held, version: 1, createdAt: '2026-11-24T09:00:00Z', heldUntil: '2026-11-24T09:10:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Taken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Bookings]
      operationId: listBookings
      summary: List bookings, newest first
      description: |-
        Returns a resident's own bookings, those at a keeper's facilities, the visits of a worker's service, those of residents who gave an agent a mandate, or all bookings for an operator. For a keeper's daily list, query from midnight to midnight; `residentName` and `deskCode` identify the resident at the desk.
      parameters:
        - {name: state, in: query, required: false, description: Filters by state., schema: {$ref: '#/components/schemas/BookingState'}}
        - {name: facilityId, in: query, required: false, description: Filters by facility., schema: {type: string, format: uuid}}
        - {name: from, in: query, required: false, description: Returns only bookings that end after this time., schema: {type: string, format: date-time}}
        - {name: until, in: query, required: false, description: Returns only bookings that start before this time., schema: {type: string, format: date-time}}
        - {name: residentId, in: query, required: false, description: 'Filters by resident. An agent passes the resident it acts for. Default for an agent: all residents whose mandate it holds.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: open, in: query, description: '`true` for only the bookings that have not ended: `held`, `requested`, `confirmed`, `in_use` and `overdue`. `false` for the others. Default: both.', schema: {type: boolean}}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingPage'}
              example: {items: [{bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: confirmed, version: 1, createdAt: '2026-11-24T09:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Bookings]
      operationId: getBooking
      summary: Read a booking
      responses:
        '200':
          description: The booking.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: confirmed, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/time:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    put:
      tags: [Bookings]
      operationId: changeTime
      summary: Change the time of a booking
      description: |-
        The change is atomic: the booking keeps its current time unless the new time is granted. If the new time needs approval, the booking becomes `requested` and also holds its `presentTime`. It returns to that time if the keeper refuses or does not decide before it starts. The access code is replaced. The cancellation fee that applies at the time of the change also applies to a later cancellation. After a booking has started, only its end can change: earlier at the same price, or later if no booking follows and no approval is required. A higher price requires a `payment`; the time changes when the payment is authorised, which is asynchronous. If the time is taken meanwhile, the payment is released.

        Before the start, the fee follows the length; see `getBookingMoveTerms`. Removed time is refunded by the refund terms. If the change needs approval, the fee changes on approval. Once the start has passed, the resident cannot move the booking, unless the facility delayed or moved it.

        Staff are the keeper and operators. They are not bound by the limits on length, step, notice and horizon, or by fair use, and can extend a started booking beyond the opening hours. Their change without a `payment` never raises the fee of a confirmed or started booking, and removed time is refunded in full. If the resident loses any of the booked time or the start changes, the booking shows `movedByKeeper`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewTime'}
            example: {start: '2026-11-26T12:00:00Z', end: '2026-11-26T13:30:00Z'}
      responses:
        '200':
          description: Changed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: confirmed, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ChangeConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/TimeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/confirm:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Bookings]
      operationId: confirmBooking
      summary: Confirm a held booking
      description: |-
        A booking with a price requires a payment. Its fee and deposit are authorised asynchronously; until then the booking stays `held`, with `payments` in progress. If the payment is declined, another can be tried until the hold expires. Repeating the request on a confirmed or requested booking returns the same response. Confirmation by a keeper includes approval, and only a keeper can accept cash. After a change of time was refused, there is nothing to approve until a change is requested again (`booking_not_requested`).
        With `payment.checkout`, the payments stay `pending` until a checkout is paid or the hold expires. Confirming with another method before that replaces them.
        Where the booking has `canPayAtCounter`, `payAtCounter` confirms the booking unpaid, and `dueAtCounter` of the booking is its fee plus its deposit. The keeper, or a visit's assigned worker, records the cash by confirming again with the method `cash`. Until then the booking has no access code, cannot be handed out, and is cancelled free of charge.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Confirmation'}
            example: {payment: {method: provider, token: tok_7f3a}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: confirmed, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ConfirmConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PaymentRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/checkouts:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [BookingCheckouts]
      operationId: createBookingCheckout
      summary: Start paying for a booking
      description: >-
        For the resident, their agent and the facility's keeper. First confirm or change the booking with `payment.checkout`. One checkout pays the fee and the deposit. The checkout is `opening` at first. Poll the list until it is
        `open`, and then follow its `action`. Earlier unpaid checkouts are closed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CheckoutRequest'}
            example: {way: wechat_native}
      responses:
        '201':
          description: The checkout is stored, and the provider is being called.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Checkout'}
              example: {checkoutId: 01937f40-0000-7000-8000-0000000000e1, way: wechat_native, state: opening, amount: {amount: 7000, currency: CNY}, until: '2026-11-24T09:10:00Z', createdAt: '2026-11-24T09:01:00Z', refunds: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: 'common.yaml#/components/responses/CheckoutConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: 'common.yaml#/components/responses/CheckoutRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [BookingCheckouts]
      operationId: listBookingCheckouts
      x-complete: true
      summary: List a booking's checkouts and refunds
      description: >-
        For all callers who may read the booking. Returns what is left to pay, and all attempts with their refunds. The request also makes the service
        query the provider about unpaid checkouts.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CheckoutList'}
              example: {due: {amount: 7000, currency: CNY}, until: '2026-11-24T09:10:00Z', seller: Chenli Community Services, ways: [wechat_native, alipay_page], items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Bookings]
      operationId: cancelBooking
      summary: Cancel a booking
      description: |-
        Frees the resources and revokes the access code immediately. For a room in use, the remaining time is freed and the booking is `completed` at its full price. If the keeper or an operator cancels, the resident pays nothing for the unused time. Read the cancellation terms first, and send the amount shown as `keptAtMost`. Repeating the request returns the same response.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            example: {keptAtMost: {amount: 1000, currency: CNY}}
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: cancelled, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/CancelConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/approve:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Bookings]
      operationId: approveBooking
      summary: Approve a booking
      description: |-
        Applies to a booking that requires the keeper's approval. Repeating the request returns the same response.
      responses:
        '200':
          description: Approved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: confirmed, version: 3, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DecisionConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/refuse:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Bookings]
      operationId: refuseBooking
      summary: Refuse a booking
      description: |-
        Applies to a booking that awaits the keeper's approval. The requested time is freed immediately, and the resident can read the reason. If the request was a change of time, only the change is refused: the booking is `confirmed` at its previous time, and `notMoved` gives the reason. Repeating the request returns the same response.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRefusal'}
            example: {reason: needed_otherwise, note: The choir sings on Thursdays}
      responses:
        '200':
          description: Refused.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: refused, version: 3, createdAt: '2026-11-24T09:00:00Z', refused: {reason: needed_otherwise, note: The choir sings on Thursdays}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DecisionConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/cancellation-terms:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Money]
      operationId: getBookingCancellationTerms
      summary: Get a booking's cancellation terms
      description: |-
        Returns the refund that applies if the caller cancels now. Cancellation by a keeper refunds the full fee.
      responses:
        '200':
          description: The current terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CancellationTerms'}
              example: {refund: {amount: 1000, currency: CNY}, kept: {amount: 1000, currency: CNY}, deposit: {amount: 5000, currency: CNY}, changesAt: '2026-11-25T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/TermsConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/deposit:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Money]
      operationId: settleDeposit
      summary: Settle a deposit
      description: |-
        Releases the deposit or retains part of it for reported damage. Possible once, when the booking is over or overdue. A deposit that is still held three days after the booking is released automatically.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/DepositSettlement'}
            example: {keep: {amount: 2000, currency: CNY}, damageId: 01937f40-0000-7000-8000-0000000000e7}
      responses:
        '200':
          description: Settled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: completed, version: 3, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DepositConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DepositRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/damages:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Money]
      operationId: reportDamage
      summary: Report damage or loss
      description: |-
        Called by the resident who had the booking, or by the keeper.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDamage'}
            example: {unitId: 01937f40-0000-7000-8000-0000000000b1, description: The chuck is bent, photoIds: [0199b3a0-0000-7000-8000-0000000000f1]}
      responses:
        '201':
          description: Reported.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Damage'}
              example: {damageId: 01937f40-0000-7000-8000-0000000000e7, bookingId: 01937f40-0000-7000-8000-0000000000c1, unitId: 01937f40-0000-7000-8000-0000000000b1, description: The chuck is bent, photoIds: [0199b3a0-0000-7000-8000-0000000000f1], reportedAt: '2026-11-26T11:40:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DamageRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Money]
      operationId: listDamages
      x-complete: true
      summary: List a booking's damage reports, oldest first
      responses:
        '200':
          description: The reports.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DamageList'}
              example: {items: [{damageId: 01937f40-0000-7000-8000-0000000000e7, bookingId: 01937f40-0000-7000-8000-0000000000c1, description: The chuck is bent, reportedAt: '2026-11-26T11:40:00Z', kept: {amount: 2000, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/refunds:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [BookingRefunds]
      operationId: refundBooking
      summary: Refund or waive what a booking costs
      description: |-
        Refunds items, an amount or all that is left. A fee that is not charged yet is waived: the booking's fee falls at once, and money that was paid in advance returns when the booking ends. Charged money goes back the way it was paid, in a step that is retried until it takes effect. Cash becomes a cash refund of the facility.
        The keeper refunds at the facility's cost, for `yike.booking.refunds-within` after the booking. An operator has no time limit, and can let the city bear a refund of charged money. `previewBookingRefund` shows the result first.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BookingRefundRequest'}
            example: {items: [{itemId: fee}], reason: faulty}
      responses:
        '201':
          description: The refund is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingRefund'}
              example: {refundId: 01937f40-0000-7000-8000-0000000000e8, amount: {amount: 800, currency: CNY}, reason: faulty, bearer: facility, to: original_payment, status: pending, at: '2026-11-26T11:40:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingRefundConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingRefundRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/refund-previews:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [BookingRefunds]
      operationId: previewBookingRefund
      summary: Preview a booking's refund
      description: |-
        Returns what `refundBooking` would do with this request, and changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BookingRefundRequest'}
            example: {items: [{itemId: fee}], reason: faulty}
      responses:
        '200':
          description: The items that can be refunded, the amount, and who would bear it.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RefundPreview'}
              example: {refundable: {amount: 800, currency: CNY}, items: [{itemId: fee, quantity: 1, amount: {amount: 800, currency: CNY}}], amount: {amount: 800, currency: CNY}, to: original_payment, bearer: facility, bearers: [{bearer: facility, party: 'facility:01937f40-0000-7000-8000-0000000000f1'}], shares: [{party: 'facility:01937f40-0000-7000-8000-0000000000f1', amount: {amount: 800, currency: CNY}}], settlesClaim: false}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingRefundConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingRefundRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/adjustments:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [BookingRefunds]
      operationId: adjustBooking
      summary: Post an adjustment between the facility and the city
      description: |-
        Operators only. Moves an amount between the two accounts, for a case that no rule covers. It appears in both statements and in the journal, with the code `adjustment`. It does not change what the resident paid. To undo it, post the opposite.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewAdjustment'}
            example: {from: city, to: 'facility:01937f40-0000-7000-8000-0000000000f1', amount: {amount: 1200, currency: CNY}, reason: The city's event overran}
      responses:
        '201':
          description: Posted.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Adjustment'}
              example: {adjustmentId: 01937f40-0000-7000-8000-0000000000e9, from: city, to: 'facility:01937f40-0000-7000-8000-0000000000f1', amount: {amount: 1200, currency: CNY}, reason: The city's event overran, postedBy: 01937f40-0000-7000-8000-0000000000e1, postedAt: '2026-11-26T12:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingAdjustmentRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [BookingRefunds]
      operationId: listBookingAdjustments
      x-complete: true
      summary: List a booking's adjustments
      description: |-
        Operators only. Also lists the two parties.
      responses:
        '200':
          description: The parties and the adjustments.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AdjustmentList'}
              example: {parties: ['facility:01937f40-0000-7000-8000-0000000000f1', city], items: [{adjustmentId: 01937f40-0000-7000-8000-0000000000e9, from: city, to: 'facility:01937f40-0000-7000-8000-0000000000f1', amount: {amount: 1200, currency: CNY}, reason: The city's event overran, postedBy: 01937f40-0000-7000-8000-0000000000e1, postedAt: '2026-11-26T12:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/corrections:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [BookingCorrections]
      operationId: correctBooking
      summary: Correct what was recorded for a booking
      description: |-
        The keeper or an operator corrects a step. The first record stays, the correction is stored with its actor and note, and the resident is notified. An undo also restores what the step changed: the quantity and its fee, or the condition of a unit. A completed booking stays completed: `undo_return` then creates a free booking that continues it, and returns that one.

        `undo_hand_out` is refused while another booking has a unit that was left out of the hand-out.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewBookingCorrection'}
            example: {action: swap_unit, unitId: 01937f40-0000-7000-8000-0000000000b1, newUnitId: 01937f40-0000-7000-8000-0000000000b2, note: The battery was flat}
      responses:
        '201':
          description: Corrected.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b2, out: true}]}], state: in_use, version: 4, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingCorrectionConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingCorrectionRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [BookingCorrections]
      operationId: listBookingCorrections
      x-complete: true
      summary: List a booking's corrections and refunds
      description: |-
        Both lists are oldest first.
      responses:
        '200':
          description: The corrections and the refunds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingCorrectionList'}
              example: {items: [{correctionId: 01937f40-0000-7000-8000-0000000000ea, kind: revived, at: '2026-11-26T10:40:00Z'}], refunds: [{refundId: 01937f40-0000-7000-8000-0000000000e8, amount: {amount: 800, currency: CNY}, reason: faulty, bearer: facility, to: original_payment, status: pending, at: '2026-11-26T11:40:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/contact:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [BookingCorrections]
      operationId: getBookingContact
      summary: Read the resident's phone number and email address
      description: |-
        For the keeper or an operator, from the request of a booking until `yike.booking.deposit-for` after it has ended. Each read is audit-logged, and appears in the resident's data export. For a visit, a keeper gets 404 unless they can read its address. If neither the resident nor an agent with their mandate made the booking, a keeper gets no details, unless another booking at the facility shows them already.
      responses:
        '200':
          description: The verified contact details.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingContact'}
              example: {phone: '+8613800000001'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BookingContactConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series:
    post:
      tags: [Series]
      operationId: createSeries
      summary: Create a recurring booking series
      description: |-
        Books the first occurrence and those that follow from an RFC 5545 rule (`FREQ` of `DAILY`, `WEEKLY` or `MONTHLY`, `INTERVAL`, `COUNT` or `UNTIL`, and `BYDAY` with `WEEKLY`), in local time, at most 100. Each occurrence is checked separately. An available one is confirmed, or held if it has a price; `confirmSeries` pays for all of those at once. An unavailable one is returned with its problem code. If none is available, the request fails with the problem of the first.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSeries'}
            example: {recurrence: 'FREQ=WEEKLY;COUNT=2', booking: {start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1}]}}
      responses:
        '201':
          description: All or some occurrences were booked.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1}, {start: '2026-12-03T10:00:00Z', end: '2026-12-03T11:30:00Z', refused: taken}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/Taken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/SeriesRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    get:
      tags: [Series]
      operationId: getSeries
      summary: Read a series
      description: |-
        Returns the booked occurrences, earliest first, each with its current state.
      responses:
        '200':
          description: The series.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1, state: confirmed}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}/confirm:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    post:
      tags: [Series]
      operationId: confirmSeries
      summary: Confirm and pay all held dates of a series
      description: |-
        Does what `confirmBooking` does for every held occurrence. With `payment.checkout`, one checkout of any of these bookings pays for all of them. With a `token`, the provider authorises each date's fee and deposit with that token. Each date is then charged or refunded separately. Repeating the request has no further effect.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Confirmation'}
            example: {payment: {method: provider, checkout: true}}
      responses:
        '200':
          description: The series.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1, state: confirmed}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/ConfirmConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/PaymentRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}/approve:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    post:
      tags: [Series]
      operationId: approveSeries
      summary: Approve all requested dates of a series
      description: |-
        The resident gets one notification. Dates in other states do not change, so repeating the request has no further effect.
      responses:
        '200':
          description: The series.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1, state: confirmed}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}/refuse:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    post:
      tags: [Series]
      operationId: refuseSeries
      summary: Refuse all requested dates of a series
      description: |-
        The resident gets one notification. Dates in other states do not change, so repeating the request has no further effect.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewRefusal'}
            example: {reason: needed_otherwise}
      responses:
        '200':
          description: The series.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1, state: refused}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    post:
      tags: [Series]
      operationId: cancelSeries
      summary: Cancel the rest of a series
      description: |-
        Atomically cancels all occurrences that have neither started nor ended. Read the cancellation terms first, and send the amount shown as `keptAtMost`. Repeating the request returns the same response.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            example: {keptAtMost: {amount: 2000, currency: CNY}}
      responses:
        '200':
          description: Cancelled.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Series'}
              example: {seriesId: 01937f40-0000-7000-8000-0000000000f5, occurrences: [{start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', bookingId: 01937f40-0000-7000-8000-0000000000c1, state: cancelled}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/SeriesCancelConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-series/{seriesId}/cancellation-terms:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    get:
      tags: [Series]
      operationId: getSeriesCancellationTerms
      summary: Get the cancellation terms of a series
      description: |-
        Returns the refund for all occurrences that have neither started nor ended, if the caller cancels now. Cancellation by a keeper refunds the full fees.
      responses:
        '200':
          description: The current terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CancellationTerms'}
              example: {refund: {amount: 2000, currency: CNY}, kept: {amount: 2000, currency: CNY}, deposit: {amount: 0, currency: CNY}, changesAt: '2026-11-25T10:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/waiting-list:
    post:
      tags: [Waiting]
      operationId: joinWaitingList
      summary: Join the waiting list
      description: |-
        When the time becomes free, it is offered to the resident who has waited longest, as a booking in state `held`. If it is not confirmed within 30 minutes, it is offered to the next resident. A stall is held for longer: half of the time until the market, at most 12 hours. A time that is already free is offered immediately. A request that could never be fulfilled is rejected. An agent specifies a resident who gave it a mandate, and confirms the offer for them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWaiting'}
            example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z'}
      responses:
        '201':
          description: Added to the waiting list, or already offered.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Waiting'}
              example: {waitingId: 01937f40-0000-7000-8000-0000000000e1, resourceId: 01937f40-0000-7000-8000-0000000000a1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', quantity: 1, state: waiting, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/WaitingAlready'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/WaitingRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [Waiting]
      operationId: listWaiting
      summary: List a resident's waiting list entries, newest first
      parameters:
        - {name: residentId, in: query, required: false, description: The resident whose entries are listed. Required for an agent., schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WaitingPage'}
              example: {items: [{waitingId: 01937f40-0000-7000-8000-0000000000e1, resourceId: 01937f40-0000-7000-8000-0000000000a1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', quantity: 1, state: waiting, createdAt: '2026-11-24T09:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/MandateRequired'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/waiting-list/{waitingId}/leave:
    parameters:
      - {$ref: '#/components/parameters/WaitingId'}
    post:
      tags: [Waiting]
      operationId: leaveWaitingList
      summary: Leave the waiting list
      description: |-
        Called by the resident, or by an agent with a mandate. To decline an offer, cancel the offered booking.
      responses:
        '200':
          description: Removed from the waiting list.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Waiting'}
              example: {waitingId: 01937f40-0000-7000-8000-0000000000e1, resourceId: 01937f40-0000-7000-8000-0000000000a1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', quantity: 1, state: left, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotWaiting'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/access-code:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Access]
      operationId: getAccessCode
      summary: Read a booking's access code
      description: |-
        Available for a booking that is confirmed or in use. The code is valid from 15 minutes before the start until the end. An agent needs a mandate (from identity-service), and its access is audit-logged. A visit's code is its arrival code, for which keepers get 404.
      responses:
        '200':
          description: The code.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AccessCode'}
              example: {code: '482913', validFrom: '2026-11-26T09:45:00Z', validUntil: '2026-11-26T11:30:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NoCode'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/openings:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    post:
      tags: [Access]
      operationId: openResource
      summary: Open a door with an access code
      description: |-
        Called by the door lock. The first opening starts the booking. After five wrong codes at one door within 15 minutes, further wrong codes fail with 409 `door_locked` until that period ends. A correct code still opens the door.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OpeningTry'}
            example: {code: '482913'}
      responses:
        '200':
          description: Open.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Opening'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, end: '2026-11-26T11:30:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DoorLocked'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CodeWrong'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/unsent-codes:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Access]
      operationId: listUnsentCodes
      summary: List access codes that did not reach a lock
      description: |-
        Returns at most 100 entries, the earliest first. An entry disappears when the lock has the code, or when the booking ends.
      responses:
        '200':
          description: Success.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnsentCodes'}
              example: {items: [{bookingId: 01937f40-0000-7000-8000-0000000000c1, resourceId: 01937f40-0000-7000-8000-0000000000a1, validFrom: '2026-11-26T09:45:00Z', reason: lock_full}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/offline-code:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    put:
      tags: [Access]
      operationId: setOfflineCode
      summary: Set a lock's offline code
      description: |-
        The offline code is a fallback for when the lock provider is unavailable. It is returned with a booking's valid access code while that code has not reached the lock. Change it at the lock after it has been shown.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OfflineCode'}
            example: {code: '90412277'}
      responses:
        '204': {description: Saved.}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/LockRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/open:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Access]
      operationId: openDoor
      summary: Open a door remotely
      description: |-
        Opens the locks of the booked resources while the access code is valid. The first opening starts the booking. If the lock provider is unavailable, the request fails with 503 `lock_unreachable`; use the code instead.
      responses:
        '200':
          description: Open.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Opening'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, end: '2026-11-26T11:30:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/OpenConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/hand-out:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Access]
      operationId: handOut
      summary: Hand out booked resources
      description: |-
        The keeper hands out the booked resources, and the booking is then in use. The request can name units that replace the planned ones. If it names some and no others are free, or with `onlyNamed`, fewer go out and the fee falls by their share. Repeating the request returns the same response.
        More than an hour before the start, the booking starts now at no extra charge, if its room or units are free until then. Its end stays.
        A `no_show` is revived if its time is not over and its room or units are free, or if `happenedAt` is before the no-show deadline. It is then in use, its fee is charged once, and it does not count against the resident. Its deposit was released, and is held again only with `cashReceived`.
        For a visit, this records the arrival. The caller must be the assigned worker, and must send the `code` if the booking has `visit.needsCode`. An operator needs neither.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HandOut'}
            example: {units: [01937f40-0000-7000-8000-0000000000b1]}
      responses:
        '200':
          description: Handed out.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: in_use, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/HandOutConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/UnitUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/visit/departure:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Visits]
      operationId: departForVisit
      summary: Record a worker's departure for a visit
      description: |-
        Assigns the caller, a keeper or a worker of the visit's service, as the worker of a confirmed visit, from three hours before its start, and notifies the resident. Until the arrival, a colleague's departure replaces the worker, and moving the start clears the worker. Repeating the request changes nothing. A booking that is not a visit gives 404.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/VisitDeparture'}
            example: {workerName: Li Na}
      responses:
        '200':
          description: The caller is the worker.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T12:00:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, out: false}]}], state: confirmed, version: 3, createdAt: '2026-11-24T09:00:00Z', visit: {distanceMetres: 1200, note: 'Third floor, no lift', workerName: Li Na, departedAt: '2026-11-26T09:35:00Z', assignedToCaller: true}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/VisitConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/visit/substitute:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Substitutes]
      operationId: listFreeSubstitutes
      x-complete: true
      summary: List the colleagues who could take a visit
      description: For the facility's keepers. It reserves nothing. A booking that is not a visit gives 404.
      responses:
        '200':
          description: The home services that could take it now.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FreeSubstitutes'}
              example: {resourceIds: [01937f40-0000-7000-8000-0000000000a2]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Substitutes]
      operationId: sendSubstitute
      summary: Send a substitute to a visit
      description: |-
        For the facility's keepers. Gives a confirmed visit to another home service of the facility, which must reach the address and be free then. The booking keeps its ID, time, series, address, fee and payments. Its former worker loses the address. The resident is notified once, and can cancel each changed date for free. Repeating the request changes nothing.
        With `restOfSeries`, each later date that has the same worker is tried too. The request fails only if all dates are refused, with the reason of the first.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSubstitution'}
            example: {resourceId: 01937f40-0000-7000-8000-0000000000a2, restOfSeries: true}
      responses:
        '200':
          description: The substitute has at least one of the dates.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SubstitutedDates'}
              example: {dates: [{bookingId: 01937f40-0000-7000-8000-0000000000c1, start: '2026-11-26T10:00:00Z'}, {bookingId: 01937f40-0000-7000-8000-0000000000c2, start: '2026-12-03T10:00:00Z', refused: taken}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: |-
            `taken`: the substitute has another visit then, or is on the way from one. `booking_not_confirmed`, `booking_begun`, `booking_ended`: the visit must be confirmed, and not started.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:taken', title: The resource is already booked at that time, status: 409, code: taken}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: |-
            `resource_unknown`: it is no home service of the facility. `outside_visit_area`: `visit.distanceMetres` is beyond its radius. `closed`, `blacked_out`: it does not work then. `resource_retired`, `group_required`, `too_many_people`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:outside_visit_area', title: The address is outside the area of the service, status: 422, code: outside_visit_area}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/visit/address:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Visits]
      operationId: getVisitAddress
      summary: Read a visit's address and phone number
      description: |-
        The resident and their agent can read them until they are deleted, `yike.booking.keeps-visits` after the end. The assigned worker can read them from the departure until the booking ends, and at most two hours past its booked end. Other workers and keepers get 404. Each read by a worker or an agent is audit-logged, and appears in the resident's data export.
      responses:
        '200':
          description: The address.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/VisitAddress'}
              example: {point: {lat: 31.2391, lng: 121.4802, datum: wgs84}, address: '12 Lake Road, 3-301', phone: '+8613800000001'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/visit/absence:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Visits]
      operationId: reportVisitAbsence
      summary: Report the resident of a visit as absent
      description: |-
        For the assigned worker, from 15 minutes after the start. The booking becomes a `no_show`, under its terms. If the worker departed more than 15 minutes after the start, or `booking.delayed.v1` was published, it is cancelled for free instead. Repeating the request changes nothing. A booking that is not a visit gives 404.
      responses:
        '200':
          description: The booking has ended.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T12:00:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, out: false}]}], state: no_show, version: 4, createdAt: '2026-11-24T09:00:00Z', visit: {distanceMetres: 1200, note: 'Third floor, no lift', workerName: Li Na, departedAt: '2026-11-26T09:35:00Z', assignedToCaller: true}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/VisitConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/take-back:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Access]
      operationId: takeBack
      summary: Record the return of booked resources
      description: |-
        Units can be returned separately; the last one completes the booking. A damaged unit cannot be booked until the keeper changes its condition.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TakeBack'}
            example: {units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, condition: worn, note: Cable frayed}]}
      responses:
        '200':
          description: Return recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d1, start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', people: 4, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a1, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000a1, out: false}]}], state: completed, version: 1, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/StateConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/UnitUnknown'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/borrowers:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    get:
      tags: [Borrowers]
      operationId: listBorrowers
      summary: List a facility's borrowers
      description: |-
        Returns the facility's own records of people, newest first.
      parameters:
        - {name: q, in: query, required: false, description: 'Words of the name, the whole member number, or at least the last four digits of the phone number. Default: all borrowers.', schema: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$'}, example: wang}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: One page of results.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BorrowerPage'}
              example: {items: [{residentId: 01937f40-0000-7000-8000-0000000000d2, name: Wang Xiulan, phone: '+8613800000001', number: '0042', groups: [], linked: false, loans: 1, overdue: 0, upcoming: 0, createdAt: '2026-11-24T09:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Borrowers]
      operationId: createBorrower
      summary: Add a borrower
      description: |-
        Creates a record with a new `residentId`, which the keeper can use in bookings and groups. It is not an account. Its phone number is never looked up among accounts and gets no messages, and its bookings are paid only in cash.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BorrowerDetails'}
            example: {name: Wang Xiulan, phone: 138 0000 0001, number: '0042'}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Borrower'}
              example: {residentId: 01937f40-0000-7000-8000-0000000000d2, name: Wang Xiulan, phone: '+8613800000001', number: '0042', groups: [], linked: false, loans: 1, overdue: 0, upcoming: 0, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BorrowerConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BorrowerRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/borrowers/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/ResidentId'}
    put:
      tags: [Borrowers]
      operationId: editBorrower
      summary: Edit a borrower
      description: |-
        Changes the name, the phone number and the member number. The phone number of a linked record can only be kept or removed. `setMember` sets the groups.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BorrowerDetails'}
            example: {name: Wang Xiulan, number: '0042'}
      responses:
        '200':
          description: Saved.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Borrower'}
              example: {residentId: 01937f40-0000-7000-8000-0000000000d2, name: Wang Xiulan, phone: '+8613800000001', number: '0042', groups: [], linked: false, loans: 1, overdue: 0, upcoming: 0, createdAt: '2026-11-24T09:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BorrowerConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BorrowerRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Borrowers]
      operationId: eraseBorrower
      summary: Erase a borrower
      description: |-
        Cancels the upcoming bookings free of charge, deletes the record, and makes its past bookings anonymous. A linked record is erased only with its account. An unlinked record is also erased after two years without use.
      parameters:
        - {name: cancelsAtMost, in: query, description: 'The number of upcoming bookings that may be cancelled. Default: 0.', schema: {type: integer, format: int32, minimum: 0, maximum: 100000, default: 0}}
      responses:
        '204':
          description: Erased.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BorrowerConflict'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/borrower-links:
    get:
      tags: [BorrowerLinks]
      operationId: listBorrowerLinks
      x-complete: true
      summary: List the facilities with a record that may be the resident's
      description: |-
        Returns each facility that has an unlinked borrower with the resident's verified phone number, without anything about the record.
      responses:
        '200':
          description: The facilities.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BorrowerLinkList'}
              example: {items: [{facilityId: 01937f40-0000-7000-8000-0000000000f1, facilityName: Tool Shed}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/borrower-links/{facilityId}/preview:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [BorrowerLinks]
      operationId: previewBorrowerLink
      summary: Show a record before linking it
      description: |-
        Returns what would move to the account, if the name is that of a record with the resident's verified phone number. Case, accents and spaces are ignored. Five wrong names in 24 hours block further tries.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BorrowerLinkClaim'}
            example: {name: Wang Xiulan}
      responses:
        '200':
          description: The record.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BorrowerLinkPreview'}
              example: {groups: [], bookings: [{name: Pipe wrench, start: '2026-11-26T02:00:00Z', end: '2026-12-03T09:00:00Z', state: in_use}], pastBookings: 3, noShows: 0}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BorrowerLinkConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BorrowerLinkRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/borrower-links/{facilityId}/accept:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [BorrowerLinks]
      operationId: acceptBorrowerLink
      summary: Link a record to the account
      description: |-
        Moves the record, with its bookings and groups at this facility, to the resident's `residentId`. The name is checked as in `previewBorrowerLink`. The keeper still cannot read the account's contact details through these bookings.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/BorrowerLinkClaim'}
            example: {name: Wang Xiulan}
      responses:
        '204':
          description: Linked.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/BorrowerLinkConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BorrowerLinkRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/borrower-links/{facilityId}/dismiss:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [BorrowerLinks]
      operationId: dismissBorrowerLink
      summary: Say that a facility's records are not the resident's
      description: |-
        Hides the facility's present records with the resident's phone number from that resident. The keeper is not notified.
      responses:
        '204':
          description: Hidden.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/loans:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [DeskLoans]
      operationId: lendAtDesk
      summary: Lend tools at the desk
      description: |-
        Books, confirms and hands out all units or none, with one booking for each. Limits, groups and opening hours do not apply; `previewDeskLoan` warns of them. Other bookings move to other units where needed. A loan with `startedOn` may be overdue, has no price, and is recorded even if it delays another booking.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDeskLoan'}
            example: {units: [{unitId: 01937f40-0000-7000-8000-0000000000b1}], borrower: {name: Wang Xiulan}}
      responses:
        '201':
          description: Lent.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeskLoans'}
              example: {borrower: {residentId: 01937f40-0000-7000-8000-0000000000d2, name: Wang Xiulan, phone: '+8613800000001', number: '0042', groups: [], linked: false, loans: 1, overdue: 0, upcoming: 0, createdAt: '2026-11-24T09:00:00Z'}, bookings: [{bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d2, start: '2026-11-26T02:00:00Z', end: '2026-12-03T09:00:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a2, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, out: true}]}], state: in_use, byDays: true, version: 3, createdAt: '2026-11-26T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/DeskLoanConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DeskLoanRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/loan-previews:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [DeskLoans]
      operationId: previewDeskLoan
      summary: Preview a loan at the desk
      description: |-
        Returns the due time, price, warnings and refusal of each unit, and changes nothing. The borrower may be left out.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDeskLoan'}
            example: {units: [{unitId: 01937f40-0000-7000-8000-0000000000b1}], borrower: {name: Wang Xiulan}}
      responses:
        '200':
          description: What `lendAtDesk` would do.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/DeskLoanPreview'}
              example: {units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, end: '2026-12-03T09:00:00Z', warnings: []}], fee: {amount: 0, currency: CNY}, deposit: {amount: 0, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/DeskLoanRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/loan-days:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    get:
      tags: [Loans]
      operationId: listLoanDays
      x-complete: true
      summary: List the days on which a loan can start
      description: |-
        Returns the open days among the 28 from `from`, within the booking horizon. The list is empty for a resource without `loanDays`.
      security: []
      parameters:
        - {name: from, in: query, required: false, description: 'The first day, in the facility''s time zone. Default: today.', schema: {type: string, format: date}, example: '2026-11-26'}
        - {name: quantity, in: query, required: false, description: 'Number of units. Default: 1.', schema: {type: integer, format: int32, minimum: 1, maximum: 1000, default: 1}, example: 1}
      responses:
        '200':
          description: The days.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoanDayList'}
              example: {items: [{day: '2026-11-26', start: '2026-11-26T01:00:00Z', end: '2026-12-03T09:00:00Z', free: true, fee: {amount: 0, currency: CNY}, deposit: {amount: 5000, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/loans:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    post:
      tags: [Loans]
      operationId: bookLoan
      summary: Book a loan by its first day
      description: |-
        Creates a held booking of a tool with `loanDays`, which `confirmBooking` confirms. The resident can collect it until closing time on that day. The limits on length and step do not apply.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLoan'}
            example: {day: '2026-11-26'}
      responses:
        '201':
          description: Held.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d2, start: '2026-11-26T02:00:00Z', end: '2026-12-03T09:00:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a2, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, out: false}]}], state: held, byDays: true, version: 3, createdAt: '2026-11-26T02:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/Taken'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/BookingRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/loan-days:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Loans]
      operationId: listLoanDaysForMove
      x-complete: true
      summary: List the days to which a loan can move
      description: |-
        Like `listLoanDays`, but the booking's own time counts as free. Send a day's `start` and `end` to `changeTime`. The list is empty unless the booking has `byDays`.
      parameters:
        - {name: from, in: query, required: false, description: 'The first day, in the facility''s time zone. Default: today.', schema: {type: string, format: date}, example: '2026-11-26'}
      responses:
        '200':
          description: The days.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LoanDayList'}
              example: {items: [{day: '2026-11-26', start: '2026-11-26T01:00:00Z', end: '2026-12-03T09:00:00Z', free: true, fee: {amount: 0, currency: CNY}, deposit: {amount: 5000, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/renewal-terms:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Loans]
      operationId: getRenewalTerms
      summary: Get the terms of renewing a loan
      description: |-
        Returns the new due time and the price, and why the caller cannot renew now, if so.
      responses:
        '200':
          description: The terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/RenewalTerms'}
              example: {end: '2026-12-10T09:00:00Z', fee: {amount: 0, currency: CNY}, renewalsLeft: 1}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/renew:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Loans]
      operationId: renewLoan
      summary: Renew a loan
      description: |-
        Adds `loanDays` to the due day, at the current price, unless another booking needs the unit. Only staff renew an overdue loan, or more often than `renewals`; if the new day has passed too, the days count from today. A renewal with a price takes effect when its payment is authorised, which is asynchronous. Repeating the request changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Renewal'}
            example: {end: '2026-12-10T09:00:00Z'}
      responses:
        '200':
          description: Renewed, or awaiting the payment.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Booking'}
              example: {bookingId: 01937f40-0000-7000-8000-0000000000c1, facilityId: 01937f40-0000-7000-8000-0000000000f1, residentId: 01937f40-0000-7000-8000-0000000000d2, start: '2026-11-26T02:00:00Z', end: '2026-12-10T09:00:00Z', people: 1, lines: [{resourceId: 01937f40-0000-7000-8000-0000000000a2, quantity: 1, units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, out: true}]}], state: in_use, byDays: true, version: 3, createdAt: '2026-11-26T02:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/RenewalConflict'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RenewalRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/booking-lookups:
    get:
      tags: [BookingLookups]
      operationId: findBookingsByCode
      summary: Find bookings by their booking code
      description: For operators. Codes are short, so several bookings can have the same one. Returns ten per page, newest first.
      parameters:
        - {name: code, in: query, required: true, description: 'The `deskCode`, in any case. `O` is read as `0`, and `I` and `L` as `1`.', schema: {type: string, pattern: '^[0-9A-Za-z]{4}$', minLength: 4, maxLength: 4}, example: 7QK2}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
      responses:
        '200':
          description: The bookings; empty if there are none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingPage'}
              example: {items: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/under-way:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: listUnderWay
      x-complete: true
      summary: List a resident's active bookings and holds
      description: |-
        Internal, role `service`; the gateway does not route it. Returns what blocks the resident's erasure: bookings that are in use or overdue, locker cells that hold something for the resident, and cash that a facility has to pay back. Also returns what the erasure would cost the resident.
      responses:
        '200':
          description: All active bookings and holds; empty if there are none.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/UnderWayList'}
              example: {items: [{what: booking, id: 01937f40-0000-7000-8000-0000000000c1, until: '2026-11-26T11:30:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/residents/{residentId}/record:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: getResidentRecord
      summary: Export a resident's data
      description: |-
        Internal, role `service`; the gateway does not route it. Returns one section per kind of data, for the resident's personal data export.
      responses:
        '200':
          description: The resident's data. The sections are empty for an unknown resident.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {bookings: [{facility: House by the canal, what: [Kitchen], start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', state: completed}], series: [], waitingFor: [], groups: [], medicine: [], calendars: [], lockerCells: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/bookings/{bookingId}/free-times:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Moves]
      operationId: getFreeTimesForMove
      summary: Get the times to which a booking can move
      description: |-
        Like `getFreeTimes`, but for all of the booking's lines together. The booking's own time counts as free. `resourceId` is that of the first line.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-26T00:00:00Z', description: Start of the time range.}
        - {name: until, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-27T00:00:00Z', description: 'End of the time range, at most 100 days after its start.'}
      responses:
        '200':
          description: Free time ranges, earliest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Availability'}
              example: {resourceId: 01937f40-0000-7000-8000-0000000000a1, zone: Asia/Shanghai, free: [{start: '2026-11-26T00:00:00Z', end: '2026-11-26T10:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422': {$ref: '#/components/responses/RangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/bookings/{bookingId}/move-terms:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    get:
      tags: [Moves]
      operationId: getBookingMoveTerms
      summary: Get the price of a booking at another time
      description: |-
        Returns what `changeTime` would cost the resident now, for a booking that has not started. It does not check that the time is free or allowed.
      parameters:
        - {name: start, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-26T12:00:00Z', description: The new start.}
        - {name: end, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-26T15:00:00Z', description: 'The new end, at most 366 days after the start.'}
      responses:
        '200':
          description: The current terms.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/MoveTerms'}
              example: {fee: {amount: 3000, currency: CNY}, extra: {amount: 1000, currency: CNY}, toPay: {amount: 1000, currency: CNY}, refund: {amount: 0, currency: CNY}, kept: {amount: 0, currency: CNY}, nonRefundable: {amount: 0, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`not_changeable`: the booking has started or ended.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                not_changeable:
                  value: {type: 'urn:yike:problem:not_changeable', title: The booking has started or ended, status: 409, code: not_changeable}
        '422': {$ref: '#/components/responses/RangeRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts:
    get:
      tags: [FacilityAccounts]
      operationId: listFacilityAccounts
      summary: List unsettled facility accounts
      description: >-
        Lists the accounts that have a balance or hold cash, by name. For operators.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of accounts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerAccountPage'}
              example: {items: [{party: 'facility:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: 1780, currency: CNY}, cashHeld: {amount: 0, currency: CNY}, payable: {amount: 1780, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts/{party}:
    get:
      tags: [FacilityAccounts]
      operationId: getFacilityAccount
      summary: Get a facility account's balance
      description: A keeper reads the facility's account. An operator reads all.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
      responses:
        '200':
          description: The account.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerAccount'}
              example: {party: 'facility:01937f3c-0000-7000-8000-0000000000c2', settlesWith: city, balance: {amount: 1780, currency: CNY}, cashHeld: {amount: 0, currency: CNY}, payable: {amount: 1780, currency: CNY}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts/{party}/cash-refunds:
    get:
      tags: [FacilityRefunds]
      operationId: listFacilityCashRefunds
      summary: List a facility's unpaid cash refunds
      description: >-
        Newest first. A refund becomes due when a fee that was paid in cash is not charged in full, and for the cash deposit of a booking that was not used.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of refunds.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityCashRefundPage'}
              example: {items: [{refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0b, bookingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, amount: {amount: 1250, currency: CNY}, dueAt: '2026-11-24T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts/{party}/cash-refunds/{refundId}/payment:
    post:
      tags: [FacilityRefunds]
      operationId: payFacilityCashRefund
      summary: Record that a facility has paid a cash refund
      description: The facility's balance does not change, because it pays from the cash that it took.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - name: refundId
          in: path
          required: true
          description: The refund.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      responses:
        '200':
          description: The paid refund.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FacilityCashRefund'}
              example: {refundId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0b, bookingId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0c, amount: {amount: 1250, currency: CNY}, dueAt: '2026-11-24T02:00:00Z', paidAt: '2026-11-24T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`refund_settled`: the refund was already paid. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                refund_settled:
                  value: {type: 'urn:yike:problem:refund_settled', title: The refund was already paid, status: 409, code: refund_settled}
        '422':
          description: '`idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                idempotency_key_reused:
                  value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts/{party}/statement:
    get:
      tags: [FacilityAccounts]
      operationId: getFacilityAccountStatement
      summary: Get a facility account's statement for a range of days
      description: >-
        Has one line per booking that changed the account, and one per transfer, newest first. A line sums the booking's entries within the range. On every
        page, the totals cover the whole range.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: The statement.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerStatement'}
              example: {party: 'facility:01937f3c-0000-7000-8000-000000000001', from: '2026-11-23', to: '2026-11-29', zone: Asia/Shanghai, currency: CNY, opening: {amount: 0, currency: CNY}, closing: {amount: 1780, currency: CNY}, totals: {orders: 1, refunds: 0, earned: {amount: 1780, currency: CNY}, amounts: {booking_fee: 1780}}, days: [{day: '2026-11-23', totals: {orders: 1, refunds: 0, earned: {amount: 1780, currency: CNY}, amounts: {booking_fee: 1780}}}], lines: [{reference: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b03, day: '2026-11-23', at: '2026-11-23T10:12:00Z', kind: booking_paid, amounts: {booking_fee: 1780}, net: {amount: 1780, currency: CNY}}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-accounts/{party}/statement-export:
    get:
      tags: [FacilityAccountExports]
      operationId: exportFacilityAccountStatement
      summary: Export a facility account's statement as CSV
      description: >-
        Has the lines of `getFacilityAccountStatement`, with one column per code. Amounts are in major units with a decimal point, and times are in the statement's time
        zone. The encoding is UTF-8 with a byte order mark.
      parameters:
        - {$ref: '#/components/parameters/AccountParty'}
        - {$ref: '#/components/parameters/StatementFrom'}
        - {$ref: '#/components/parameters/StatementTo'}
      responses:
        '200':
          description: The CSV file.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '422':
          description: >-
            `range_not_possible`: `to` is before `from`, or the range has more than 366 days.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                range_not_possible:
                  value: {type: 'urn:yike:problem:range_not_possible', title: The range must have 1 to 366 days, status: 422, code: range_not_possible}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-transfers/{transferId}/reversal:
    post:
      tags: [FacilityAccounts]
      operationId: reverseFacilityTransfer
      summary: Reverse a transfer of a facility account
      description: >-
        Books the opposite amount today, for a transfer that was recorded by mistake. The transfer stays listed, and its reference can be recorded
        again. Only an operator reverses transfers.
      parameters:
        - name: transferId
          in: path
          required: true
          description: The transfer.
          schema: {type: string, format: uuid}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TransferReversal'}
            example: {reason: Wrong amount}
      responses:
        '200':
          description: The reversed transfer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'facility:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z', reversedAt: '2026-11-24T02:05:00Z', reversalReason: Wrong amount}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: '`transfer_reversed`: the transfer is already reversed. `idempotency_key_in_progress`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_reversed:
                  value: {type: 'urn:yike:problem:transfer_reversed', title: The transfer is already reversed, status: 409, code: transfer_reversed}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: '`idempotency_key_reused`.'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                idempotency_key_reused:
                  value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

  /v1/facility-transfers:
    post:
      tags: [FacilityAccounts]
      operationId: recordFacilityTransfer
      summary: Record a transfer of a facility account
      description: >-
        Records money that has changed hands; Yike moves none. Only an operator records transfers. The amount cannot exceed
        what is due, and a reference is accepted once per party and kind.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewLedgerTransfer'}
            example: {party: 'facility:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17}
      responses:
        '201':
          description: The transfer is recorded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransfer'}
              example: {transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'facility:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409':
          description: >-
            `transfer_recorded`: the party already has a transfer of this kind with this reference. `idempotency_key_in_progress`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                transfer_recorded:
                  value: {type: 'urn:yike:problem:transfer_recorded', title: A transfer with this reference is already recorded, status: 409, code: transfer_recorded}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422':
          description: >-
            `amount_not_due`: the amount exceeds `payable` for a payout, `cashHeld` for cash, or the debt for a payment. `reference_required`. `currency_mismatch`. `idempotency_key_reused`.
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              examples:
                amount_not_due:
                  value: {type: 'urn:yike:problem:amount_not_due', title: The amount exceeds what is due, status: 422, code: amount_not_due}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    get:
      tags: [FacilityAccounts]
      operationId: listFacilityTransfers
      summary: List transfers of facility accounts
      description: Newest first. The rules of access are those of `getFacilityAccount`.
      parameters:
        - name: party
          in: query
          required: false
          description: "Only this party's transfers. Default: all for an operator, otherwise the caller's own."
          schema: {$ref: '#/components/schemas/LedgerParty'}
        - name: kind
          in: query
          required: false
          description: 'Only transfers of this kind. Default: all.'
          schema: {$ref: '#/components/schemas/LedgerTransferKind'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page of transfers.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/LedgerTransferPage'}
              example: {items: [{transferId: 01937f3c-6f4e-7a10-8f6b-0f0f3d1c2b0a, party: 'facility:01937f3c-0000-7000-8000-000000000001', kind: payout, amount: {amount: 1780, currency: CNY}, reference: BANK-20261124-17, day: '2026-11-24', recordedAt: '2026-11-24T02:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}

components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
      example: '"7"'
  parameters:
    AccountParty:
      name: party
      in: path
      required: true
      description: The party or internal account.
      schema: {$ref: '#/components/schemas/LedgerParty'}
      example: facility:01937f3c-0000-7000-8000-000000000001
    StatementFrom:
      name: from
      in: query
      required: true
      description: The first day, in the statement's time zone.
      schema: {type: string, format: date}
      example: '2026-11-23'
    StatementTo:
      name: to
      in: query
      required: true
      description: The last day. The range can have at most 366 days.
      schema: {type: string, format: date}
      example: '2026-11-29'
    FacilityMerchantProvider:
      name: provider
      in: path
      required: true
      description: 'The payment provider: `wechatpay`, `alipay` or `stripe`.'
      schema: {type: string, maxLength: 9, pattern: '^(wechatpay|alipay|stripe)$'}
      example: wechatpay
    FacilityId:
      name: facilityId
      in: path
      required: true
      description: The ID of the facility.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000f1
    ResourceId:
      name: resourceId
      in: path
      required: true
      description: The ID of the resource.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000a1
    UnitId:
      name: unitId
      in: path
      required: true
      description: The ID of the unit.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000b1
    BookingId:
      name: bookingId
      in: path
      required: true
      description: The ID of the booking.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000c1
    ResidentId:
      name: residentId
      in: path
      required: true
      description: The ID of the resident.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000d1
    MedicineId:
      name: medicineId
      in: path
      required: true
      description: The ID of the medicine.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e8
    LotId:
      name: lotId
      in: path
      required: true
      description: The ID of the lot.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e9
    CellId:
      name: cellId
      in: path
      required: true
      description: The ID of the locker cell.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000b7
    HoldId:
      name: holdId
      in: path
      required: true
      description: The ID of the cell hold.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000a9
    SeriesId:
      name: seriesId
      in: path
      required: true
      description: The ID of the series.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000f5
    WaitingId:
      name: waitingId
      in: path
      required: true
      description: The ID of the waiting list entry.
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e1
  responses:
    FacilityMerchantIdRefused:
      description: "`merchant_id_invalid`: the id does not have the provider's format. `merchant_id_differs`: the id to confirm is not the one that was entered. `merchant_not_connected`: Stripe has no such connected account. `merchant_charges_disabled`: Stripe accepts no payments to the account yet. `way_not_offered`: the provider has no such way to pay."
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            merchant_id_differs:
              value: {type: 'urn:yike:problem:merchant_id_differs', title: The id differs from the one that was entered, status: 422, code: merchant_id_differs, fields: [{field: merchantId, code: merchant_id_differs}]}
    Stale:
      description: |-
        The resource has changed since it was read (`stale`); read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            stale:
              value: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}
    BookingsAffected:
      description: |-
        `bookings_affected`: the edit would end more bookings and waiting list entries than `cancelsAtMost`, and was not saved. In `fields`, the `message` of `bookings_now` and `waiting_now` is their number, and that of each `booking` is the ID of one of the earliest 20 bookings.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            bookings_affected:
              value: {type: 'urn:yike:problem:bookings_affected', title: The request would end more bookings than cancelsAtMost, status: 409, code: bookings_affected, fields: [{field: cancelsAtMost, code: bookings_now, message: '1'}, {field: cancelsAtMost, code: waiting_now, message: '0'}, {field: cancelsAtMost, code: booking, message: 01937f40-0000-7000-8000-0000000000c1}]}
    FacilityRefused:
      description: |-
        `zone_unknown`: the time zone does not exist. `hours_invalid`: an opening period starts at 24:00, or a date is listed twice. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            zone_unknown:
              value: {type: 'urn:yike:problem:zone_unknown', title: The time zone does not exist, status: 422, code: zone_unknown, fields: [{field: 'zone', code: zone_unknown}]}
            hours_invalid:
              value: {type: 'urn:yike:problem:hours_invalid', title: The opening hours are not valid, status: 422, code: hours_invalid, fields: [{field: 'hours.weekly[0]', code: hours_invalid}]}
    KeyInProgress:
      description: The first request with this key is still in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    ResourceConflict:
      description: |-
        `parent_has_bookings`: the room has upcoming bookings and cannot be divided. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            parent_has_bookings:
              value: {type: 'urn:yike:problem:parent_has_bookings', title: The room has upcoming bookings, status: 409, code: parent_has_bookings, fields: [{field: 'parentId', code: parent_has_bookings}]}
    ResourceRefused:
      description: |-
        `parent_unknown`: the parent room is not in this facility. `parent_not_a_room`: the parent and its parts must be rooms. `rules_invalid`. `blackout_invalid`. `pricing_invalid`: there is no price, a price is not in the city's currency, or a later refund tier is higher than an earlier one. `lock_taken`: only facilities that the caller does not keep use this `lockId`. `idempotency_key_reused`. `visit_not_possible`: a service at home must be of the kind `items`, and has no deposit, lock, stalls or self-service. An edit can neither remove its feature `visit` nor add `visitMetres` to another resource.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            visit_not_possible:
              value: {type: 'urn:yike:problem:visit_not_possible', title: That is not possible with a visit, status: 422, code: visit_not_possible, fields: [{field: lockId, code: visit_not_possible}]}
            parent_unknown:
              value: {type: 'urn:yike:problem:parent_unknown', title: The parent room does not exist in this facility, status: 422, code: parent_unknown, fields: [{field: 'parentId', code: parent_unknown}]}
            parent_not_a_room:
              value: {type: 'urn:yike:problem:parent_not_a_room', title: Only rooms can have parts, status: 422, code: parent_not_a_room, fields: [{field: 'parentId', code: parent_not_a_room}]}
            rules_invalid:
              value: {type: 'urn:yike:problem:rules_invalid', title: "The rules contradict each other", status: 422, code: rules_invalid, fields: [{field: 'rules.maxMinutes', code: rules_invalid}]}
            blackout_invalid:
              value: {type: 'urn:yike:problem:blackout_invalid', title: The blackout ends before it starts, status: 422, code: blackout_invalid, fields: [{field: 'blackouts[0].end', code: blackout_invalid}]}
    ResourceEditConflict:
      description: |-
        `bookings_affected`: the edit would end more bookings and waiting list entries than `cancelsAtMost`, and was not saved. In `fields`, the `message` of `bookings_now` and `waiting_now` is their number, and that of each `booking` is the ID of one of the earliest 20 bookings. `parent_has_bookings`: the old or the new parent room has upcoming bookings.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            bookings_affected:
              value: {type: 'urn:yike:problem:bookings_affected', title: The request would end more bookings than cancelsAtMost, status: 409, code: bookings_affected, fields: [{field: cancelsAtMost, code: bookings_now, message: '1'}]}
            parent_has_bookings:
              value: {type: 'urn:yike:problem:parent_has_bookings', title: The room has upcoming bookings, status: 409, code: parent_has_bookings, fields: [{field: parentId, code: parent_has_bookings}]}
    FacilityImportRefused:
      description: |-
        `nothing_imported`: no row is usable, or a concurrent edit has changed a listed room or tool.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:nothing_imported', title: No row of the file was imported, status: 422, code: nothing_imported}
    RulesRefused:
      description: |-
        `rules_invalid`: the maximum duration is below the minimum, or is not a multiple of the step. `blackout_invalid`: a blackout ends before it starts. `pricing_invalid`. `parent_unknown`: the parent room is not in this facility, or is the room itself or one of its parts. `parent_not_a_room`. `lock_taken`: only facilities that the caller does not keep use this `lockId`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            rules_invalid:
              value: {type: 'urn:yike:problem:rules_invalid', title: "The rules contradict each other", status: 422, code: rules_invalid, fields: [{field: 'rules.maxMinutes', code: rules_invalid}]}
    UnitConflict:
      description: >-
        `unit_code_taken`: another unit of the facility has this code. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_code_taken:
              value: {type: 'urn:yike:problem:unit_code_taken', title: "Another unit has this code", status: 409, code: unit_code_taken, fields: [{field: 'code', code: unit_code_taken}]}
    UnitRefused:
      description: >-
        `not_items`: a room has no units. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_items:
              value: {type: 'urn:yike:problem:not_items', title: "A room has no units", status: 422, code: not_items, fields: [{field: 'resourceId', code: not_items}]}
    UnitNeeded:
      description: |-
        `unit_needed`: the unit's bookings cannot all be reassigned. `unit_is_out`: the unit is handed out.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: "Bookings need this unit", status: 409, code: unit_needed, fields: [{field: 'retired', code: unit_needed}]}
            unit_is_out:
              value: {type: 'urn:yike:problem:unit_is_out', title: The unit is handed out, status: 409, code: unit_is_out, fields: [{field: 'retired', code: unit_is_out}]}
    RangeRefused:
      description: |-
        `range_empty`: the range ends before it starts. `range_too_large`: the range exceeds 100 days (14 for a search, 400 for an export).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            range_empty:
              value: {type: 'urn:yike:problem:range_empty', title: The time range ends before it starts, status: 422, code: range_empty, fields: [{field: 'until', code: range_empty}]}
            range_too_large:
              value: {type: 'urn:yike:problem:range_too_large', title: The time range is too long, status: 422, code: range_too_large, fields: [{field: 'until', code: range_too_large}]}
    Taken:
      description: |-
        `taken`: the resource is already booked at that time; the next free times are in the fields. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            taken:
              value: {type: 'urn:yike:problem:taken', title: The resource is already booked at that time, status: 409, code: taken, fields: [{field: start, code: taken}, {field: start, code: next_free, message: '2026-11-26T12:00:00Z/2026-11-26T13:30:00Z'}]}
    ChangeConflict:
      description: |-
        `taken`: the resource is already booked at that time; the booking keeps its current time. `not_changeable`: the booking has ended, or has started and more than its end would change; only the keeper can change an overdue booking. `price_differs`: the caller has not agreed to the extra cost, which is in the fields as `costs_now`, in minor units; or the first payment is still under way. `terms_changed`: more than `keptAtMost` would be kept; the amount is in the fields as `kept_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            taken:
              value: {type: 'urn:yike:problem:taken', title: The resource is already booked at that time, status: 409, code: taken, fields: [{field: start, code: taken}, {field: start, code: next_free, message: '2026-11-26T12:00:00Z/2026-11-26T13:30:00Z'}]}
            not_changeable:
              value: {type: 'urn:yike:problem:not_changeable', title: The booking has started or ended, status: 409, code: not_changeable}
            price_differs:
              value: {type: 'urn:yike:problem:price_differs', title: The change increases the price, status: 409, code: price_differs, fields: [{field: payment, code: price_differs}, {field: costsAtMost, code: costs_now, message: '1000'}]}
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: The fee is higher than keptAtMost, status: 409, code: terms_changed, fields: [{field: keptAtMost, code: terms_changed}, {field: keptAtMost, code: kept_now, message: '500'}]}
    TimeRefused:
      description: |-
        `end_before_start`: the end is not after the start. `too_short`, `too_long`, `not_on_a_step`: the time violates the rules of the named resource. `too_soon`: the start is in the past or within the lead time. `too_far_ahead`: the start is beyond the booking horizon. `closed`: the time is outside the opening hours. `blacked_out`: the resource is blocked at that time. `resource_retired`: the resource is retired. `payment_method_not_offered`: there is no payment provider, or a caller other than the keeper chose cash. Fair use: `weekly_limit_reached`, `cooling_down` after no-shows, `kept_for_a_group` while the time is reserved for a group, `unit_limit_reached` beyond `perResident`; an entry of `fields` with the code `lifts_at` has the end of the restriction as its `message`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: The time range ends before it starts, status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: The resource is retired, status: 422, code: resource_retired, fields: [{field: 'lines[0].resourceId', code: resource_retired}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: The booking is too short, status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: The booking is too long, status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: The time is not aligned to the booking step, status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: The booking starts too soon, status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: The booking starts too far ahead, status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: The facility is closed at that time, status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: The resource is blocked at that time, status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            weekly_limit_reached:
              value: {type: 'urn:yike:problem:weekly_limit_reached', title: The weekly booking limit is reached, status: 422, code: weekly_limit_reached, fields: [{field: start, code: weekly_limit_reached}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            cooling_down:
              value: {type: 'urn:yike:problem:cooling_down', title: Booking is suspended after no-shows, status: 422, code: cooling_down, fields: [{field: start, code: cooling_down}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            kept_for_a_group:
              value: {type: 'urn:yike:problem:kept_for_a_group', title: The rest of that day is reserved for a group, status: 422, code: kept_for_a_group, fields: [{field: start, code: kept_for_a_group}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            payment_method_not_offered:
              value: {type: 'urn:yike:problem:payment_method_not_offered', title: The payment method is not available, status: 422, code: payment_method_not_offered, fields: [{field: 'payment.method', code: payment_method_not_offered}]}
    BookingRefused:
      description: |-
        `end_before_start`: the end is not after the start. `too_short`, `too_long`, `not_on_a_step`: the time violates the rules of the named resource. `too_soon`: the start is in the past or within the lead time. `too_far_ahead`: the start is beyond the booking horizon. `closed`: the time is outside the opening hours. `blacked_out`: the resource is blocked at that time. `resource_unknown`: the resource does not exist, or is not in the same facility as the first. `resource_twice`: a resource is in two lines, or one is a part of another. `resource_retired`: the resource is retired. `quantity_too_large`: the quantity exceeds the number of units. `too_many_people`: the number of people exceeds the capacity. `group_required`: the resource is restricted to groups. `resident_required`, `resident_not_yours`, `consent_required`: the resident or their consent is missing or not valid. `idempotency_key_reused`. Fair use: `weekly_limit_reached`, `cooling_down` after no-shows, `kept_for_a_group` while the time is reserved for a group, `unit_limit_reached` beyond `perResident`; an entry of `fields` with the code `lifts_at` has the end of the restriction as its `message`. `loan_overdue`: the resident must first return an overdue loan. `visit_required`: the resource is a service at home, and `visit` is missing. `visit_not_possible`: `visit` is given for another resource, or the booking has a second line. `outside_visit_area`: the point is too far away; the field problems `distance_metres` and `visit_metres` have both distances as their `message`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            visit_required:
              value: {type: 'urn:yike:problem:visit_required', title: The service needs an address, status: 422, code: visit_required, fields: [{field: visit, code: visit_required}]}
            visit_not_possible:
              value: {type: 'urn:yike:problem:visit_not_possible', title: That is not possible with a visit, status: 422, code: visit_not_possible, fields: [{field: visit, code: visit_not_possible}]}
            outside_visit_area:
              value: {type: 'urn:yike:problem:outside_visit_area', title: The address is outside the area of the service, status: 422, code: outside_visit_area, fields: [{field: visit.point, code: distance_metres, message: '4210'}, {field: visit.point, code: visit_metres, message: '3000'}]}
            loan_overdue:
              value: {type: 'urn:yike:problem:loan_overdue', title: The resident has an overdue loan, status: 422, code: loan_overdue}
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: The time range ends before it starts, status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: The booking is too short, status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: The booking is too long, status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: The time is not aligned to the booking step, status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: The booking starts too soon, status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: The booking starts too far ahead, status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: The facility is closed at that time, status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: The resource is blocked at that time, status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            weekly_limit_reached:
              value: {type: 'urn:yike:problem:weekly_limit_reached', title: The weekly booking limit is reached, status: 422, code: weekly_limit_reached, fields: [{field: start, code: weekly_limit_reached}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            cooling_down:
              value: {type: 'urn:yike:problem:cooling_down', title: Booking is suspended after no-shows, status: 422, code: cooling_down, fields: [{field: start, code: cooling_down}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            kept_for_a_group:
              value: {type: 'urn:yike:problem:kept_for_a_group', title: The rest of that day is reserved for a group, status: 422, code: kept_for_a_group, fields: [{field: start, code: kept_for_a_group}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: The resource does not exist here, status: 422, code: resource_unknown, fields: [{field: 'lines[0].resourceId', code: resource_unknown}]}
            resource_twice:
              value: {type: 'urn:yike:problem:resource_twice', title: The resource is listed twice, status: 422, code: resource_twice, fields: [{field: 'lines[1].resourceId', code: resource_twice}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: The resource is retired, status: 422, code: resource_retired, fields: [{field: 'lines[0].resourceId', code: resource_retired}]}
            quantity_too_large:
              value: {type: 'urn:yike:problem:quantity_too_large', title: The quantity exceeds what is available, status: 422, code: quantity_too_large, fields: [{field: 'lines[0].quantity', code: quantity_too_large}]}
            too_many_people:
              value: {type: 'urn:yike:problem:too_many_people', title: The number of people exceeds the capacity, status: 422, code: too_many_people, fields: [{field: 'people', code: too_many_people}]}
            group_required:
              value: {type: 'urn:yike:problem:group_required', title: The resource is restricted to certain groups, status: 422, code: group_required, fields: [{field: 'lines[0].resourceId', code: group_required}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: The resident must be specified, status: 422, code: resident_required, fields: [{field: 'residentId', code: resident_required}]}
            resident_not_yours:
              value: {type: 'urn:yike:problem:resident_not_yours', title: Residents can book only for themselves, status: 422, code: resident_not_yours, fields: [{field: 'residentId', code: resident_not_yours}]}
            consent_required:
              value: {type: 'urn:yike:problem:consent_required', title: The resident's consent is missing, status: 422, code: consent_required, fields: [{field: 'consent', code: consent_required}]}
    WaitingAlready:
      description: |-
        `waiting_already`: the resident is already waiting for this resource and time. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            waiting_already:
              value: {type: 'urn:yike:problem:waiting_already', title: The resident is already on the waiting list, status: 409, code: waiting_already, fields: [{field: 'resourceId', code: waiting_already}]}
    WaitingRefused:
      description: |-
        `end_before_start`: the end is not after the start. `too_short`, `too_long`, `not_on_a_step`: the time violates the rules of the named resource. `too_soon`: the start is in the past or within the lead time. `too_far_ahead`: the start is beyond the booking horizon. `closed`: the time is outside the opening hours. `blacked_out`: the resource is blocked at that time. `resource_unknown`: the resource does not exist. `resource_retired`, `quantity_too_large`, `group_required`: the request could never be fulfilled. `mandate_required`: the caller has no mandate from the resident. `idempotency_key_reused`. `visit_not_possible`: a service at home has no waiting list.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            visit_not_possible:
              value: {type: 'urn:yike:problem:visit_not_possible', title: That is not possible with a visit, status: 422, code: visit_not_possible, fields: [{field: resourceId, code: visit_not_possible}]}
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: The caller has no mandate from the resident, status: 422, code: mandate_required, fields: [{field: 'residentId', code: mandate_required}]}
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: The time range ends before it starts, status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: The booking is too short, status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: The booking is too long, status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: The time is not aligned to the booking step, status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: The booking starts too soon, status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: The booking starts too far ahead, status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: The facility is closed at that time, status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: The resource is blocked at that time, status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: The resource does not exist here, status: 422, code: resource_unknown, fields: [{field: 'resourceId', code: resource_unknown}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: The resource is retired, status: 422, code: resource_retired, fields: [{field: 'resourceId', code: resource_retired}]}
            quantity_too_large:
              value: {type: 'urn:yike:problem:quantity_too_large', title: The quantity exceeds what is available, status: 422, code: quantity_too_large, fields: [{field: 'quantity', code: quantity_too_large}]}
            group_required:
              value: {type: 'urn:yike:problem:group_required', title: The resource is restricted to certain groups, status: 422, code: group_required, fields: [{field: 'resourceId', code: group_required}]}
    NotWaiting:
      description: |-
        `not_waiting`: the time was already offered, or the resident left the waiting list.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_waiting:
              value: {type: 'urn:yike:problem:not_waiting', title: The entry is no longer waiting, status: 409, code: not_waiting}
    SeriesRefused:
      description: |-
        `recurrence_not_understood`; `recurrence_without_end`: the rule has neither `COUNT` nor `UNTIL`; `recurrence_too_long`: the rule has more than 100 occurrences. Any problem of a single booking can also be returned for the first occurrence: `resource_unknown`, `too_far_ahead`, ….
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            recurrence_not_understood:
              value: {type: 'urn:yike:problem:recurrence_not_understood', title: The recurrence rule is not supported, status: 422, code: recurrence_not_understood, fields: [{field: 'recurrence', code: recurrence_not_understood}]}
            recurrence_without_end:
              value: {type: 'urn:yike:problem:recurrence_without_end', title: The recurrence rule has no end, status: 422, code: recurrence_without_end, fields: [{field: 'recurrence', code: recurrence_without_end}]}
            recurrence_too_long:
              value: {type: 'urn:yike:problem:recurrence_too_long', title: The recurrence rule has too many occurrences, status: 422, code: recurrence_too_long, fields: [{field: 'recurrence', code: recurrence_too_long}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: The resource does not exist here, status: 422, code: resource_unknown, fields: [{field: 'lines[0].resourceId', code: resource_unknown}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: The booking starts too far ahead, status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
    StateConflict:
      description: |-
        `booking_ended`: the booking has ended. `booking_not_begun`: the booking has not started. `booking_begun`: the booking has already started.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
            booking_not_begun:
              value: {type: 'urn:yike:problem:booking_not_begun', title: The booking has not started, status: 409, code: booking_not_begun}
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: The booking has already started, status: 409, code: booking_begun}
    ConfirmConflict:
      description: |-
        `booking_ended`: the booking has ended. `booking_not_requested`: a keeper confirms after a change of time was refused.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
            booking_not_requested:
              value: {type: 'urn:yike:problem:booking_not_requested', title: The booking is not awaiting approval, status: 409, code: booking_not_requested}
    MandateRequired:
      description: |-
        `mandate_required`: the caller has no mandate from the resident; request one with `POST /v1/mandates`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: The caller has no mandate from the resident, status: 422, code: mandate_required, fields: [{field: 'residentId', code: mandate_required}]}
    DecisionConflict:
      description: |-
        `booking_not_requested`: approval was not requested, or is already decided. `booking_ended`: the booking has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_not_requested:
              value: {type: 'urn:yike:problem:booking_not_requested', title: The booking is not awaiting approval, status: 409, code: booking_not_requested}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
    PaymentRefused:
      description: |-
        `payment_required`: the booking has a price. `payment_method_not_offered`: there is no payment provider, or a caller other than the keeper chose cash.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            payment_required:
              value: {type: 'urn:yike:problem:payment_required', title: The booking requires a payment, status: 422, code: payment_required, fields: [{field: 'payment', code: payment_required}]}
            payment_method_not_offered:
              value: {type: 'urn:yike:problem:payment_method_not_offered', title: The payment method is not available, status: 422, code: payment_method_not_offered, fields: [{field: 'payment.method', code: payment_method_not_offered}]}
    CancelConflict:
      description: |-
        `booking_begun`: some units have not been returned. `booking_ended`: the booking has ended. `terms_changed`: the cancellation fee exceeds `keptAtMost`; the current fee, in minor units, is in the fields as `kept_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: The booking has already started, status: 409, code: booking_begun}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: The fee is higher than keptAtMost, status: 409, code: terms_changed, fields: [{field: 'keptAtMost', code: terms_changed}, {field: keptAtMost, code: kept_now, message: '2000'}]}
    SeriesCancelConflict:
      description: |-
        `terms_changed`: the cancellation fees exceed `keptAtMost`; the current total, in minor units, is in the fields as `kept_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: The fee is higher than keptAtMost, status: 409, code: terms_changed, fields: [{field: 'keptAtMost', code: terms_changed}, {field: keptAtMost, code: kept_now, message: '2000'}]}
    TermsConflict:
      description: |-
        `booking_begun`: some units have not been returned. `booking_ended`: the booking has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: The booking has already started, status: 409, code: booking_begun}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
    DepositConflict:
      description: |-
        `booking_not_over`: the booking is neither over nor overdue. `deposit_not_held`: there is no deposit, or it is already settled.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_not_over:
              value: {type: 'urn:yike:problem:booking_not_over', title: The booking is not over, status: 409, code: booking_not_over}
            deposit_not_held:
              value: {type: 'urn:yike:problem:deposit_not_held', title: The deposit does not exist or is already settled, status: 409, code: deposit_not_held}
    DepositRefused:
      description: |-
        `keep_too_large`: the amount exceeds the deposit, or is in another currency. `damage_unknown`: retaining an amount requires a damage report of this booking.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            keep_too_large:
              value: {type: 'urn:yike:problem:keep_too_large', title: The amount exceeds the deposit, status: 422, code: keep_too_large, fields: [{field: 'keep', code: keep_too_large}]}
            damage_unknown:
              value: {type: 'urn:yike:problem:damage_unknown', title: A damage report of this booking is required, status: 422, code: damage_unknown, fields: [{field: 'damageId', code: damage_unknown}]}
    BookingRefundConflict:
      description: |-
        `nothing_to_refund`: nothing is charged, or all of it was refunded. `refund_too_late`: the keeper's time for refunds is over. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            nothing_to_refund:
              value: {type: 'urn:yike:problem:nothing_to_refund', title: There is nothing to refund, status: 409, code: nothing_to_refund}
    BookingRefundRefused:
      description: |-
        `refund_too_large`: the amount exceeds the refundable amount. `bearer_not_possible`: the caller may not choose this bearer. `item_unknown`: the item was not charged. `item_refunded`: fewer pieces are left. `currency_mismatch`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            refund_too_large:
              value: {type: 'urn:yike:problem:refund_too_large', title: The amount exceeds the refundable amount, status: 422, code: refund_too_large}
    BookingAdjustmentRefused:
      description: |-
        `party_not_involved`: the party is neither the facility nor the city. `parties_equal`. `currency_mismatch`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            party_not_involved:
              value: {type: 'urn:yike:problem:party_not_involved', title: The party has no part in this, status: 422, code: party_not_involved}
    BookingCorrectionConflict:
      description: |-
        `nothing_to_correct`: the booking has no such step, or the step can no longer be undone. `unit_is_out`: the unit is with another borrower. `unit_needed`, `taken`: another booking needs the unit or the time. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            nothing_to_correct:
              value: {type: 'urn:yike:problem:nothing_to_correct', title: The booking has no such step to correct, status: 409, code: nothing_to_correct}
    BookingCorrectionRefused:
      description: |-
        `unit_unknown`: a unit is missing, is not part of this booking, or cannot be lent. `too_soon`: the loan's end has passed, so `end` is required. A booking that continues another can also fail like `createBooking`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: The unit is not part of this booking, status: 422, code: unit_unknown}
    BorrowerConflict:
      description: |-
        `member_number_taken`: another borrower has this member number. `borrower_linked`: the record is linked to an account. `borrower_has_loans`: the borrower has not returned everything. `borrower_is_owed_cash`: the facility holds a deposit, a refund or the cash for an upcoming booking; cancel such a booking, and pay the cash back. `bookings_affected`: the erasure would cancel more than `cancelsAtMost`; the field problem `bookings_now` has their number. `idempotency_key_in_progress`: a request with this Idempotency-Key is in progress.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            member_number_taken:
              value: {type: 'urn:yike:problem:member_number_taken', title: Another borrower has this member number, status: 409, code: member_number_taken}
            borrower_linked:
              value: {type: 'urn:yike:problem:borrower_linked', title: The record is linked to an account, status: 409, code: borrower_linked}
            bookings_affected:
              value: {type: 'urn:yike:problem:bookings_affected', title: The request would end more bookings than cancelsAtMost, status: 409, code: bookings_affected, fields: [{field: cancelsAtMost, code: bookings_now, message: '1'}]}
            borrower_is_owed_cash:
              value: {type: 'urn:yike:problem:borrower_is_owed_cash', title: The facility owes the borrower cash, status: 409, code: borrower_is_owed_cash}
            borrower_has_loans:
              value: {type: 'urn:yike:problem:borrower_has_loans', title: The borrower has not returned everything, status: 409, code: borrower_has_loans}
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    BorrowerRefused:
      description: |-
        `phone_invalid`: the phone number is not valid. `idempotency_key_reused`: the Idempotency-Key was used with a different request.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            phone_invalid:
              value: {type: 'urn:yike:problem:phone_invalid', title: The phone number is not valid, status: 422, code: phone_invalid}
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    BorrowerLinkConflict:
      description: |-
        `too_many_names`: too many wrong names were tried; `Retry-After` says for how long.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            too_many_names:
              value: {type: 'urn:yike:problem:too_many_names', title: Too many wrong names were tried, status: 409, code: too_many_names}
    BorrowerLinkRefused:
      description: |-
        `name_differs`: the record has another name.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            name_differs:
              value: {type: 'urn:yike:problem:name_differs', title: The record has another name, status: 422, code: name_differs}
    DeskLoanConflict:
      description: |-
        `unit_is_out`: the unit has not been returned yet. `unit_needed`: another booking needs the unit. `unit_out_of_service`: the unit is damaged or retired. `reserved_already`: the borrower has reserved the tool for a part of this time. Hand out the booking in the field problem `booking_id`, or send `besidesReservation`. `borrower_exists`: a record has this phone number or name, or the name is its member number or phone number. Send one of the field problems `resident_id` as `residentId`, or send `newBorrower`. `price_differs`: the price is higher than agreed; the field problem `costs_now` has it. `member_number_taken`: another borrower has this member number. `idempotency_key_in_progress`: a request with this Idempotency-Key is in progress.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_is_out:
              value: {type: 'urn:yike:problem:unit_is_out', title: The unit has not been returned yet, status: 409, code: unit_is_out}
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: Another booking needs the unit, status: 409, code: unit_needed}
            reserved_already:
              value: {type: 'urn:yike:problem:reserved_already', title: The borrower has reserved this tool, status: 409, code: reserved_already, fields: [{field: besidesReservation, code: booking_id, message: 01937f40-0000-7000-8000-0000000000c1}]}
            borrower_exists:
              value: {type: 'urn:yike:problem:borrower_exists', title: The person may have a record already, status: 409, code: borrower_exists, fields: [{field: newBorrower, code: resident_id, message: 01937f40-0000-7000-8000-0000000000d2}]}
            unit_out_of_service:
              value: {type: 'urn:yike:problem:unit_out_of_service', title: The unit is damaged or retired, status: 409, code: unit_out_of_service}
            price_differs:
              value: {type: 'urn:yike:problem:price_differs', title: The price is higher than agreed, status: 409, code: price_differs}
            member_number_taken:
              value: {type: 'urn:yike:problem:member_number_taken', title: Another borrower has this member number, status: 409, code: member_number_taken}
            idempotency_key_in_progress:
              value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    DeskLoanRefused:
      description: |-
        `unit_unknown`: the facility lends no such unit. `borrower_unknown`: the facility has no such borrower. `borrower_required`: exactly one of residentId and borrower is required. `loan_dates_invalid`: the dates of the loan are not possible; it must start in the last ten years, and be due after its start and within a year from now. `phone_invalid`: the phone number is not valid. `idempotency_key_reused`: the Idempotency-Key was used with a different request.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: The facility lends no such unit, status: 422, code: unit_unknown}
            borrower_unknown:
              value: {type: 'urn:yike:problem:borrower_unknown', title: The facility has no such borrower, status: 422, code: borrower_unknown}
            borrower_required:
              value: {type: 'urn:yike:problem:borrower_required', title: Exactly one of residentId and borrower is required, status: 422, code: borrower_required}
            loan_dates_invalid:
              value: {type: 'urn:yike:problem:loan_dates_invalid', title: The dates of the loan are not possible, status: 422, code: loan_dates_invalid}
            phone_invalid:
              value: {type: 'urn:yike:problem:phone_invalid', title: The phone number is not valid, status: 422, code: phone_invalid}
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}
    RenewalConflict:
      description: |-
        `not_renewable`: the booking is not a running loan that counts in days. `renewals_used`: the loan has no renewal left. `renewal_overdue`: only staff can renew an overdue loan. `renewal_changed`: the renewal would end at another time. `unit_needed`: another booking needs the unit. `price_differs`: the price is higher than agreed; the field problem `costs_now` has it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_renewable:
              value: {type: 'urn:yike:problem:not_renewable', title: The booking is not a running loan that counts in days, status: 409, code: not_renewable}
            renewals_used:
              value: {type: 'urn:yike:problem:renewals_used', title: The loan has no renewal left, status: 409, code: renewals_used}
            renewal_overdue:
              value: {type: 'urn:yike:problem:renewal_overdue', title: Only staff can renew an overdue loan, status: 409, code: renewal_overdue}
            renewal_changed:
              value: {type: 'urn:yike:problem:renewal_changed', title: The renewal would end at another time, status: 409, code: renewal_changed}
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: Another booking needs the unit, status: 409, code: unit_needed}
            price_differs:
              value: {type: 'urn:yike:problem:price_differs', title: The price is higher than agreed, status: 409, code: price_differs}
    RenewalRefused:
      description: |-
        `payment_method_not_offered`: the payment method is not available.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            payment_method_not_offered:
              value: {type: 'urn:yike:problem:payment_method_not_offered', title: The payment method is not available, status: 422, code: payment_method_not_offered}
    BookingContactConflict:
      description: |-
        `booking_ended`: the booking ended too long ago. `booking_not_confirmed`: the booking is only held.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: The booking has ended, status: 409, code: booking_ended}
    DamageRefused:
      description: |-
        `unit_unknown`: the unit was never part of the booking. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: The unit is not part of this booking, status: 422, code: unit_unknown, fields: [{field: 'unitId', code: unit_unknown}]}
    MedicineRefused:
      description: |-
        `prescription_required`: only over-the-counter medicines are accepted. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            prescription_required:
              value: {type: 'urn:yike:problem:prescription_required', title: Only over-the-counter medicines are accepted, status: 422, code: prescription_required, fields: [{field: 'overTheCounter', code: prescription_required}]}
    LotConflict:
      description: >-
        `lot_code_taken`: another lot of the medicine has this number. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            lot_code_taken:
              value: {type: 'urn:yike:problem:lot_code_taken', title: "Another lot has this number", status: 409, code: lot_code_taken, fields: [{field: 'code', code: lot_code_taken}]}
    LotRefused:
      description: |-
        `lot_expired`: the lot has expired. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            lot_expired:
              value: {type: 'urn:yike:problem:lot_expired', title: The lot has expired, status: 422, code: lot_expired, fields: [{field: 'expiresOn', code: lot_expired}]}
    DispenseConflict:
      description: |-
        `out_of_stock`: there is not enough stock that is neither expired nor recalled. `medicine_retired`. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            out_of_stock:
              value: {type: 'urn:yike:problem:out_of_stock', title: The quantity exceeds what is available, status: 409, code: out_of_stock, fields: [{field: 'quantity', code: out_of_stock}]}
            medicine_retired:
              value: {type: 'urn:yike:problem:medicine_retired', title: The medicine is retired, status: 409, code: medicine_retired}
    DispenseRefused:
      description: |-
        `code_wrong`: the code is wrong or expired. `resident_required`: the request has neither a code nor a resident. `person_limit_reached`: the resident's daily limit is reached. `day_limit_reached`: the medicine's total daily limit is reached. An entry of `fields` with the code `lifts_at` has the end of the restriction as its `message`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: The code is wrong or expired, status: 422, code: code_wrong, fields: [{field: code, code: code_wrong}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: The resident must be specified, status: 422, code: resident_required, fields: [{field: residentId, code: resident_required}]}
            person_limit_reached:
              value: {type: 'urn:yike:problem:person_limit_reached', title: The resident's daily limit is reached, status: 422, code: person_limit_reached, fields: [{field: 'quantity', code: person_limit_reached}]}
            day_limit_reached:
              value: {type: 'urn:yike:problem:day_limit_reached', title: The medicine's total daily limit is reached, status: 422, code: day_limit_reached, fields: [{field: 'quantity', code: day_limit_reached}]}
    CalendarRefused:
      description: |-
        `resource_unknown`: the resource is not at one of the keeper's facilities. `resident_required`: the resident cannot be determined. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: The resource does not exist here, status: 422, code: resource_unknown, fields: [{field: 'resourceId', code: resource_unknown}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: The resident must be specified, status: 422, code: resident_required, fields: [{field: 'resourceId', code: resident_required}]}
    LockRefused:
      description: |-
        `no_lock`: the resource has no lock at a lock provider.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: No lock is configured, status: 422, code: no_lock, fields: [{field: 'resourceId', code: no_lock}]}
    CellConflict:
      description: |-
        `cell_label_taken`: another cell of the facility has this label. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_label_taken:
              value: {type: 'urn:yike:problem:cell_label_taken', title: Another cell has this label, status: 409, code: cell_label_taken, fields: [{field: 'label', code: cell_label_taken}]}
    LockTaken:
      description: >-
        `lock_taken`: only facilities that the caller does not keep use this `lockId`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            lock_taken:
              value: {type: 'urn:yike:problem:lock_taken', title: Another facility uses this lock, status: 422, code: lock_taken, fields: [{field: 'lockId', code: lock_taken}]}
    CellRefused:
      description: >-
        `lock_taken`: only facilities that the caller does not keep use this `lockId`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused, fields: [{field: 'Idempotency-Key', code: idempotency_key_reused}]}
    CellsFull:
      description: |-
        `cells_full`: no large enough cell is free; lockers that have one are in the fields with the code `alternative` and their ID as `message`. `too_many_parcels`: a resident can have three outgoing parcels at a time. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            too_many_parcels:
              value: {type: 'urn:yike:problem:too_many_parcels', title: At most three outgoing parcels are allowed at a time, status: 409, code: too_many_parcels}
            cells_full:
              value: {type: 'urn:yike:problem:cells_full', title: "No cell is free", status: 409, code: cells_full, fields: [{field: 'size', code: cells_full}, {field: facilityId, code: alternative, message: 01937f40-0000-7000-8000-0000000000f2}]}
    ParcelRefused:
      description: |-
        `locker_unknown`: the facility does not exist or has no cells. `fleet_required`, `fleet_unknown`: a caller with several fleets must specify one of its own. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            locker_unknown:
              value: {type: 'urn:yike:problem:locker_unknown', title: The locker does not exist, status: 422, code: locker_unknown, fields: [{field: 'facilityId', code: locker_unknown}]}
            fleet_unknown:
              value: {type: 'urn:yike:problem:fleet_unknown', title: The caller does not act for this fleet, status: 422, code: fleet_unknown, fields: [{field: 'fleetId', code: fleet_unknown}]}
            fleet_required:
              value: {type: 'urn:yike:problem:fleet_required', title: The fleet must be specified, status: 422, code: fleet_required, fields: [{field: 'fleetId', code: fleet_required}]}
    CellDoorLocked:
      description: |-
        `door_locked`: too many wrong codes. To open the cell, send `cell` or read the code again. `idempotency_key_in_progress`.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds to wait before retrying.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            door_locked:
              value: {type: 'urn:yike:problem:door_locked', title: "Too many wrong codes", status: 409, code: door_locked}
    CellCodeWrong:
      description: |-
        `code_wrong`: the code is not currently valid at this locker. `cell_unknown`: no cell has that label. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: The code is not currently valid here, status: 422, code: code_wrong, fields: [{field: 'code', code: code_wrong}]}
            cell_unknown:
              value: {type: 'urn:yike:problem:cell_unknown', title: No cell has this label, status: 422, code: cell_unknown, fields: [{field: 'cell', code: cell_unknown}]}
    NoCellCode:
      description: |-
        `no_cell_code`: the caller has no code in the hold's current state.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_cell_code:
              value: {type: 'urn:yike:problem:no_cell_code', title: The caller has no code in this state, status: 409, code: no_cell_code}
    CellOpenConflict:
      description: |-
        `no_cell_code`: the caller has no code in the hold's current state. `no_lock`: the cell has no lock at a lock provider. `lock_refuses`: the provider refused to open the lock.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_cell_code:
              value: {type: 'urn:yike:problem:no_cell_code', title: The caller has no code in this state, status: 409, code: no_cell_code}
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: No lock is configured, status: 409, code: no_lock}
            lock_refuses:
              value: {type: 'urn:yike:problem:lock_refuses', title: The provider refused to open the lock, status: 409, code: lock_refuses}
    CellNotHeld:
      description: |-
        `cell_not_held`: the cell is occupied, or the hold has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_not_held:
              value: {type: 'urn:yike:problem:cell_not_held', title: The cell is not awaiting a deposit, status: 409, code: cell_not_held}
    CellCollectConflict:
      description: |-
        `cell_hold_ended`: the hold has ended. `too_many_collectors`: a hold has at most ten collectors.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_hold_ended:
              value: {type: 'urn:yike:problem:cell_hold_ended', title: The hold has ended, status: 409, code: cell_hold_ended}
            too_many_collectors:
              value: {type: 'urn:yike:problem:too_many_collectors', title: At most ten collectors are allowed, status: 409, code: too_many_collectors, fields: [{field: 'residentId', code: too_many_collectors}]}
    OpenConflict:
      description: |-
        `no_access_code`: the booking is neither confirmed nor in use, or its code is not valid at this time. `no_lock`: no booked resource has a lock at a lock provider. `lock_refuses`: the provider refused to open the lock.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_access_code:
              value: {type: 'urn:yike:problem:no_access_code', title: The booking has no valid access code, status: 409, code: no_access_code}
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: No lock is configured, status: 409, code: no_lock}
            lock_refuses:
              value: {type: 'urn:yike:problem:lock_refuses', title: The provider refused to open the lock, status: 409, code: lock_refuses}
    NoCode:
      description: |-
        `no_access_code`: the booking is neither confirmed nor in use. `mandate_required`: the agent has no mandate from the resident; request one with `POST /v1/mandates`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_access_code:
              value: {type: 'urn:yike:problem:no_access_code', title: The booking has no valid access code, status: 409, code: no_access_code}
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: The caller has no mandate from the resident, status: 409, code: mandate_required}
    DoorLocked:
      description: |-
        `door_locked`: the code is wrong, and the limit of wrong codes is reached.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds to wait before retrying.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            door_locked:
              value: {type: 'urn:yike:problem:door_locked', title: "Too many wrong codes", status: 409, code: door_locked}
    CodeWrong:
      description: |-
        `code_wrong`: the code is not currently valid for any booking of this resource.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: The code is not currently valid here, status: 422, code: code_wrong, fields: [{field: 'code', code: code_wrong}]}
    VisitConflict:
      description: |-
        `too_early`: the `message` of the field problem `allowed_from` is the earliest time. `not_the_worker`: the caller has not departed, or a colleague has replaced them. `booking_not_confirmed`, `booking_begun`, `booking_ended`: the visit must be confirmed, and not started.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            too_early:
              value: {type: 'urn:yike:problem:too_early', title: It is too early for this step, status: 409, code: too_early, fields: [{field: start, code: allowed_from, message: '2026-11-26T07:00:00Z'}]}
            not_the_worker:
              value: {type: 'urn:yike:problem:not_the_worker', title: The caller is not the worker of this visit, status: 409, code: not_the_worker}
    HandOutConflict:
      description: |-
        `booking_ended`, `booking_not_confirmed`: the booking must be confirmed, now or at `happenedAt`. `booking_begun`: it was already handed out with other units. `too_early`: another booking has the room or the units before the start; the `message` of the field `free_from` is when that one ends. `unit_is_out`: a unit has not been returned yet. `unit_needed`: another booking needs that unit and cannot be reassigned. `not_the_worker`: another keeper, or none, has departed for this visit. `door_locked`: five wrong codes have locked the visit's code for 15 minutes.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_the_worker:
              value: {type: 'urn:yike:problem:not_the_worker', title: The caller is not the worker of this visit, status: 409, code: not_the_worker}
            door_locked:
              value: {type: 'urn:yike:problem:door_locked', title: Too many wrong codes, status: 409, code: door_locked}
            booking_not_confirmed:
              value: {type: 'urn:yike:problem:booking_not_confirmed', title: The booking is not confirmed, status: 409, code: booking_not_confirmed}
            too_early:
              value: {type: 'urn:yike:problem:too_early', title: It is too early for the hand-out, status: 409, code: too_early}
            unit_is_out:
              value: {type: 'urn:yike:problem:unit_is_out', title: The unit has not been returned yet, status: 409, code: unit_is_out, fields: [{field: 'units', code: unit_is_out}]}
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: Another booking needs the unit, status: 409, code: unit_needed, fields: [{field: 'units', code: unit_needed}]}
    UnitUnknown:
      description: |-
        `unit_unknown`: the unit cannot be assigned to this booking, or is not part of it. `happened_at_invalid`: the reported time is not valid. `payment_required`: the booking is still to be paid at the counter (hand-out only). `wrong_code`: a visit's arrival code is missing or wrong (hand-out only).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            wrong_code:
              value: {type: 'urn:yike:problem:wrong_code', title: The arrival code is missing or wrong, status: 422, code: wrong_code, fields: [{field: code, code: wrong_code}]}
            payment_required:
              value: {type: 'urn:yike:problem:payment_required', title: The booking requires a payment, status: 422, code: payment_required, fields: [{field: payment, code: payment_required}]}
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: The unit is not part of this booking, status: 422, code: unit_unknown, fields: [{field: 'units[0]', code: unit_unknown}]}
            happened_at_invalid:
              value: {type: 'urn:yike:problem:happened_at_invalid', title: The reported time is not valid, status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
  schemas:
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: Local time in the facility's time zone. If an opening period's end is not after its start, it ends on the next day.
      example: '08:00'
    WorkingHours:
      type: object
      additionalProperties: false
      description: The hours of a home service. It can be booked only when its facility is open too. Narrowing them ends bookings, if `cancelsAtMost` allows that.
      required: [weekly]
      properties:
        weekly: {type: array, maxItems: 84, items: {$ref: '#/components/schemas/WeeklyOpening'}, description: The regular periods. A day without a period is a day off.}
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, from, to]
      properties:
        day: {type: string, enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday], description: The day of the week on which the period starts.}
        from: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the facility''s time zone.'}
        to: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the facility''s time zone. If it is not after `from`, it is on the next day.'}
    DayOpening:
      type: object
      additionalProperties: false
      required: [from, to]
      properties:
        from: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the facility''s time zone.'}
        to: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the facility''s time zone. If it is not after `from`, it is on the next day.'}
    SpecialDay:
      type: object
      additionalProperties: false
      required: [date, openings]
      properties:
        date: {type: string, format: date, description: 'The date, in the facility''s time zone.'}
        reason: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F]*$', description: 'Why the hours differ, such as a holiday.'}
        openings:
          type: array
          maxItems: 12
          description: Replaces the weekly opening periods. An empty list means closed all day.
          items: {$ref: '#/components/schemas/DayOpening'}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly, exceptions]
      properties:
        weekly:
          type: array
          maxItems: 84
          description: The regular opening periods. A day without a period is closed.
          items: {$ref: '#/components/schemas/WeeklyOpening'}
        exceptions:
          type: array
          maxItems: 400
          description: Dates on which other periods replace the weekly ones.
          items: {$ref: '#/components/schemas/SpecialDay'}
        followsHolidays: {type: boolean, description: "Whether the city's holidays are closed days. A date in `exceptions` keeps its own periods. A request without it keeps the saved choice, and a response has it only if it is false. Default: true."}
        holidays:
          type: array
          maxItems: 400
          description: "The city's holidays, whether or not they are followed. Absent if there are none. Ignored in requests."
          items: {type: string, format: date}
    HolidayBookings:
      type: object
      required: [items]
      properties:
        items:
          type: array
          description: All affected bookings.
          items: {$ref: '#/components/schemas/HolidayBooking'}
    HolidayBooking:
      type: object
      required: [bookingId, facilityName, start, returnMoves]
      properties:
        bookingId: {type: string, format: uuid, description: The booking.}
        facilityName: {type: string, description: The booking's facility.}
        start: {type: string, format: date-time, description: The start of the booking.}
        returnMoves: {type: boolean, description: 'If true, it is a loan that becomes due on the next open day, if its units are free. Otherwise it is cancelled.'}
    NewFacility:
      type: object
      additionalProperties: false
      required: [name, location, zone, hours]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, description: The name of the facility.}
        secondName: {type: string, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: 'The name in a second language. In an edit, omit it to keep the current value; send an empty string to remove it.'}
        address: {type: string, minLength: 1, maxLength: 300, description: The street address.}
        secondAddress: {type: string, maxLength: 300, pattern: '^[^\x00-\x1F]*$', description: 'The address in a second language. Omit it to keep the current value, unless `address` changes; send an empty string to remove it.'}
        location: {$ref: '#/components/schemas/GeoPoint', description: The location of the facility.}
        zone: {type: string, minLength: 3, maxLength: 60, description: IANA time zone in which all rules apply., example: Asia/Shanghai}
        hours: {$ref: '#/components/schemas/Hours', description: The opening hours.}
        fairUse: {$ref: '#/components/schemas/FairUse'}
        loanDefaults: {$ref: '#/components/schemas/LoanDefaults', description: 'What new tools copy. In an edit, omit it to keep the current value. Default: none.'}
        retired: {type: boolean, default: false, description: 'Whether the facility is permanently closed. Its upcoming bookings are then cancelled free of charge. It accepts no new bookings, holds or dispensings; those in progress finish normally. Default: false.'}
        cancelsAtMost: {type: integer, format: int32, minimum: 0, maximum: 100000, description: 'The number of bookings and waiting list entries that an edit may end. If it would end more, it fails with `bookings_affected`, which has their numbers. Default: 0.'}
        phone: {type: string, maxLength: 16, pattern: '^(\+[1-9][0-9]{4,14})?$', description: 'The public number at which residents reach the keeper, in E.164. In an edit, omit it to keep the current value; send an empty string to remove it.'}
    FairUse:
      type: object
      additionalProperties: false
      description: Limits per resident at the facility.
      properties:
        perWeek: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Maximum number of bookings that start in one week, Monday to Sunday.'}
        coolDown: {$ref: '#/components/schemas/CoolDown'}
        overdueBlocks: {type: boolean, description: 'Whether a resident with an overdue loan at this facility cannot book there. In an edit, omit it to keep the current value. Default: false.'}
    CoolDown:
      type: object
      additionalProperties: false
      description: After `noShows` no-shows within `withinDays` days, the resident cannot book for `days` days from the last no-show.
      required: [noShows, withinDays, days]
      properties:
        noShows: {type: integer, format: int32, minimum: 1, maximum: 100, description: Number of no-shows that triggers the restriction.}
        withinDays: {type: integer, format: int32, minimum: 1, maximum: 400, description: 'Period in which no-shows are counted, in days.'}
        days: {type: integer, format: int32, minimum: 1, maximum: 400, description: 'Length of the restriction, in days.'}
    Facility:
      type: object
      required: [facilityId, name, location, zone, hours, createdAt]
      properties:
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        name: {type: string, description: The name of the facility.}
        secondName: {type: string, description: The name in a second language.}
        address: {type: string, description: The street address.}
        secondAddress: {type: string, description: The address in a second language.}
        location: {$ref: '#/components/schemas/GeoPoint', description: The location of the facility.}
        zone: {type: string, description: The facility's IANA time zone.}
        hours: {$ref: '#/components/schemas/Hours', description: The opening hours.}
        fairUse: {$ref: '#/components/schemas/FairUse'}
        loanDefaults: {$ref: '#/components/schemas/LoanDefaults', description: What new tools copy. Absent if there is none.}
        retired: {type: boolean, description: Whether the facility is permanently closed.}
        createdAt: {type: string, format: date-time, description: When the facility was created.}
        paidDirectly: {type: boolean, description: 'True if checkouts pay the facility and not the operator. Only in the response of `getFacility`.'}
        checkoutWays: {type: array, items: {type: string}, description: 'With `paidDirectly`, the ways to pay that the facility takes. Possibly none.'}
        phone: {type: string, description: 'The public number at which residents reach the keeper, in E.164.'}
    FacilityPaymentTerms:
      type: object
      required: [paidDirectly, checkoutWays, merchants]
      properties:
        paidDirectly: {type: boolean, description: 'Whether the facility has a merchant id, in a city with checkouts. If not, checkouts pay the operator.'}
        checkoutWays: {type: array, items: {type: string}, description: "The city's ways to pay that the facility's confirmed accounts take."}
        merchants: {type: array, items: {$ref: '#/components/schemas/FacilityMerchantAccount'}, description: 'One entry for each provider that the city offers or that has an id.'}
    FacilityMerchantAccount:
      type: object
      required: [provider, state, ways]
      properties:
        provider: {type: string, description: 'The payment provider: `wechatpay`, `alipay` or `stripe`.'}
        state: {type: string, description: '`missing`, `unconfirmed` or `confirmed`. Only a confirmed id is used.'}
        ways: {type: object, additionalProperties: {type: boolean}, description: "For each of the city's ways to pay at this provider, whether the account takes it."}
        merchantId: {type: string, description: 'The id. Absent if it is missing, and always for Alipay, where it is a secret.'}
        confirmedAt: {type: string, format: date-time, description: When an operator confirmed the id. Absent until then.}
        warnings: {type: array, items: {type: string}, description: "What Stripe reported at the last confirmation. `operator_pays_fees`: Stripe bills its fees for the account's payments to the operator. `operator_covers_losses`: the operator is liable for the account's negative balance. `not_checked`: the operator's key may not read the account. More values may be added."}
    FacilityMerchantIdEntry:
      type: object
      additionalProperties: false
      required: [merchantId]
      properties:
        merchantId: {type: string, format: password, minLength: 1, maxLength: 128, description: "The facility's `sub_mchid` for WeChat Pay, its `app_auth_token` for Alipay, or its connected account (`acct_…`) for Stripe."}
        renewal: {type: boolean, description: 'Only for confirming an Alipay token; otherwise ignored. The token renews the previous one of the same Alipay account, so earlier payments, their refunds and the bills use it from now on. Default: false.'}
        ways: {type: object, maxProperties: 10, additionalProperties: {type: boolean}, description: "Only for entering an id; otherwise ignored. Whether the account takes each way to pay, such as `wechat_h5`. An omitted way keeps its setting. A new id starts with all ways but `wechat_h5`."}
    FacilityPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Facility'}, description: The facilities on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    Group: {type: string, minLength: 1, maxLength: 40, pattern: '^[^\x00-\x20][^\x00-\x1F]*$', description: 'A group of residents, named by the keeper in any script.', example: elderly}
    MemberEdit:
      type: object
      additionalProperties: false
      required: [groups]
      properties:
        groups: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Group'}, description: All groups that the resident belongs to at the facility.}
        cancelsAtMost: {type: integer, format: int32, minimum: 0, maximum: 100000, description: 'The number of bookings and waiting list entries that the edit may end. If it would end more, it fails with `bookings_affected`, which has their numbers. Default: 0.'}
    Member:
      type: object
      required: [residentId, groups]
      properties:
        residentId: {type: string, format: uuid, description: The ID of the resident.}
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}, description: All groups that the resident belongs to at the facility.}
        name: {type: string, description: The name from the resident's membership request.}
        requested: {type: boolean, description: Whether a membership request waits for the keeper's answer.}
    FacilityMemberPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Member'}, description: The members on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    FacilityMembershipRequest:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name by which the keeper knows the resident.}
        residentId: {type: string, format: uuid, description: The resident who asks. Required for an agent.}
    ResourceKind: {type: string, enum: [room, items], description: '`items`: several identical units, each with a code and a condition.'}
    Rules:
      type: object
      additionalProperties: false
      required: [stepMinutes, minMinutes, maxMinutes]
      properties:
        stepMinutes: {type: integer, format: int32, minimum: 5, maximum: 1440, description: 'Slot length in minutes. Bookings start at a multiple of it from midnight, and last a multiple of it.'}
        minMinutes: {type: integer, format: int32, minimum: 5, maximum: 43200, description: 'Minimum duration of a booking, in minutes.'}
        maxMinutes: {type: integer, format: int32, minimum: 5, maximum: 43200, description: 'Maximum duration of a booking, in minutes.'}
        leadMinutes: {type: integer, format: int32, minimum: 0, maximum: 43200, default: 0, description: 'Minimum time between booking and start, in minutes. Default: 0.'}
        horizonDays: {type: integer, format: int32, minimum: 1, maximum: 400, default: 60, description: 'How far ahead a booking may start, in days. Default: 60.'}
        bufferBeforeMinutes: {type: integer, format: int32, minimum: 0, maximum: 1440, default: 0, description: 'Minutes blocked before each booking. Default: 0.'}
        bufferAfterMinutes: {type: integer, format: int32, minimum: 0, maximum: 1440, default: 0, description: 'Minutes blocked after each booking. Default: 0.'}
        noShowMinutes: {type: integer, format: int32, minimum: 5, maximum: 1440, default: 30, description: 'Minutes after its start at which an unused booking becomes a no-show. Default: 30.'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 10000, description: 'Maximum number of people at the same time. Default: 10000.'}
        groups: {type: array, maxItems: 20, description: 'Groups whose members may book. If empty, all residents may book.', items: {$ref: '#/components/schemas/Group'}}
        perWeek: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Maximum number of bookings per resident that start in one week.}
        perResident: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Maximum number of units that one resident has at the same time. All kinds of stall of a market count together. Default: 1 for stalls, otherwise no limit.'}
        kept: {$ref: '#/components/schemas/Kept'}
        approvalHours: {type: integer, format: int32, minimum: 1, maximum: 720, description: 'Hours within which the keeper must approve a booking, at the latest by its start. An undecided booking is refused. Default: no approval is required.'}
        overnight: {type: boolean, default: false, description: 'Whether the resource may be kept while the facility is closed. A booking must still start and end while it is open. Default: false.'}
        loanDays: {type: integer, format: int32, minimum: 0, maximum: 180, description: 'The length of a tool''s loan in days, for `bookLoan`, `lendAtDesk` and `renewLoan`. It is due at closing time that many days later, or on the next open day. It implies `overnight`, and is ignored for rooms, stalls and visits. In an edit, omit it to keep the current value; send 0 for none. Default: the facility''s `loanDefaults`.'}
        renewals: {type: integer, format: int32, minimum: 0, maximum: 20, description: 'How often a resident may renew a loan with `loanDays`. In an edit, omit it to keep the current value. Default: the facility''s `loanDefaults`, or else 0.'}
        selfService: {type: boolean, description: 'Whether the resource is used without staff or a lock. A paid or free booking then starts by itself instead of becoming a no-show. In an edit, omit it to keep the current value. Default: false.'}
        visitMetres: {type: integer, format: int32, minimum: 100, maximum: 50000, description: 'How far from the facility a service at home is offered, in metres of straight line. It makes the resource a service at home, and requires the feature `visit`. In an edit, omit it to keep the current value.'}
    Kept:
      type: object
      additionalProperties: false
      description: Reserves `percent` of each day for `group`, until `untilHoursBefore` hours before a booking would start.
      required: [group, percent, untilHoursBefore]
      properties:
        group: {$ref: '#/components/schemas/Group'}
        percent: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'Reserved share of each day, in percent.'}
        untilHoursBefore: {type: integer, format: int32, minimum: 1, maximum: 720, description: Hours before a booking's start at which the reservation ends.}
    Feature: {type: string, minLength: 1, maxLength: 40, pattern: '^[a-z][a-z0-9_]*$', example: step_free, description: 'An equipment or accessibility feature, such as a projector. `stall` marks items as the stalls of a market, `care` marks a room as a care slot, and `visit` together with `rules.visitMetres` marks items as the workers of a service at home.'}
    NewResource:
      type: object
      additionalProperties: false
      required: [kind, name, rules]
      properties:
        kind: {$ref: '#/components/schemas/ResourceKind'}
        parentId: {type: string, format: uuid, description: The room that this room is a part of.}
        name: {type: string, minLength: 1, maxLength: 120, description: The name of the resource.}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language.'}
        details: {type: string, maxLength: 2000, description: 'Free text for residents: equipment, accessories and house rules.'}
        secondDetails: {type: string, maxLength: 2000, description: 'The details in the second language.'}
        picture: {type: string, maxLength: 100, pattern: '^[A-Za-z0-9._/-]*$', description: 'The ID of an illustration, such as `goods/drill/gold`, shown while there is no photo.'}
        categories: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/ResourceCategory'}, description: 'The categories under which residents find it. Default: none.'}
        features: {type: array, maxItems: 40, description: Equipment and accessibility features., items: {$ref: '#/components/schemas/Feature'}}
        # The idempotency hash of release 0.8.0 includes this list.
        photos: {type: array, maxItems: 0, items: {type: string, maxLength: 0, pattern: '^$'}, description: 'Must be empty. Send `photoIds`.'}
        photoIds: {type: array, maxItems: 10, description: IDs of photos uploaded with `POST /v1/photos`., items: {type: string, format: uuid}}
        rules: {$ref: '#/components/schemas/Rules', description: The rules for booking the resource.}
        blackouts: {type: array, maxItems: 100, description: Periods in which the resource cannot be booked., items: {$ref: '#/components/schemas/TimeWindow'}}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
        hours: {$ref: '#/components/schemas/WorkingHours'}
    ResourceEdit:
      type: object
      additionalProperties: false
      required: [name, rules]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, description: The name of the resource.}
        cancelsAtMost: {type: integer, format: int32, minimum: 0, maximum: 100000, description: 'The number of bookings and waiting list entries that an edit may end. If it would end more, it fails with `bookings_affected`, which has their numbers. Default: 0.'}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        details: {type: string, maxLength: 2000, description: 'Free text for residents: equipment, accessories and house rules. Omit it to keep the current value; send an empty string to remove it.'}
        secondDetails: {type: string, maxLength: 2000, description: 'The details in the second language. Omit it to keep the current value; send an empty string to remove it.'}
        picture: {type: string, maxLength: 100, pattern: '^[A-Za-z0-9._/-]*$', description: 'The ID of an illustration, such as `goods/drill/gold`, shown while there is no photo. Omit it to keep the current value; send an empty string to remove it.'}
        categories: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/ResourceCategory'}, description: 'The categories under which residents find it. Omit it to keep the current ones.'}
        parentId: {type: string, maxLength: 36, pattern: '^([0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})?$', description: 'The ID of the room that this room is a part of. Neither the old nor the new one may have upcoming bookings. Omit it to keep the current value; send an empty string to remove it.'}
        features: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Feature'}, description: Equipment and accessibility features.}
        photoIds: {type: array, maxItems: 10, description: IDs of photos uploaded with `POST /v1/photos`., items: {type: string, format: uuid}}
        rules: {$ref: '#/components/schemas/Rules', description: The rules for booking the resource.}
        blackouts: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/TimeWindow'}, description: Periods in which the resource cannot be booked.}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
        hours: {$ref: '#/components/schemas/WorkingHours'}
        retired: {type: boolean, default: false, description: 'Whether the resource is out of service and takes no new bookings. Retiring cancels its upcoming bookings free of charge, if `cancelsAtMost` allows that. Default: false.'}
    Resource:
      type: object
      required: [resourceId, facilityId, kind, name, features, photos, rules, blackouts, retired, units, parts, createdAt]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        parentId: {type: string, format: uuid, description: 'The room that this room is a part of, if any.'}
        name: {type: string, description: The name of the resource.}
        secondName: {type: string, description: The name in a second language.}
        details: {type: string, description: 'Free text for residents: equipment, accessories and house rules.'}
        secondDetails: {type: string, description: The details in the second language.}
        picture: {type: string, description: 'The ID of an illustration, shown while there is no photo.'}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}, description: Equipment and accessibility features.}
        categories: {type: array, items: {type: string}, description: The categories under which residents find it. Absent if it has none.}
        callerGroups: {type: array, items: {type: string}, description: 'The groups of the calling resident that have a rate here. Only `getResource` returns it, and only if there are any.'}
        photoNames: {type: array, items: {type: string}, description: 'The file names that an imported list gave for its photos, by which the keeper''s app matches uploads. Absent if there are none, and for guests.'}
        photos: {type: array, items: {type: string}, description: Texts that name photos outside Yike. Only resources from before release 0.9.0 have them.}
        photoIds: {type: array, items: {type: string, format: uuid}, description: IDs of photos uploaded with `POST /v1/photos`.}
        rules: {$ref: '#/components/schemas/Rules', description: The rules for booking the resource.}
        blackouts: {type: array, items: {$ref: '#/components/schemas/TimeWindow'}, description: Periods in which the resource cannot be booked.}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
        hours: {$ref: '#/components/schemas/WorkingHours'}
        retired: {type: boolean, description: Whether the resource is out of service and takes no new bookings.}
        units: {type: array, description: The units of an item resource., items: {$ref: '#/components/schemas/Unit'}}
        parts: {type: array, description: The rooms that are direct parts of this room., items: {type: string, format: uuid}}
        createdAt: {type: string, format: date-time, description: When the resource was created.}
    ResourceCategory: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x20][^\x00-\x1F]*$', description: "A category of tools, in the facility's own words.", example: Plumbing}
    ResourceCategoryCount:
      type: object
      description: A category with the number of its matching resources.
      required: [name, count]
      properties:
        name: {type: string, description: The name of the category.}
        count: {type: integer, format: int32, description: The number of resources.}
    FacilityList: {type: string, enum: [tools, rooms, borrowers, loans], description: A kind of list that a facility can import.}
    FacilityImport:
      type: object
      description: The result of an import or its dry run. The counts are of the list's entries, such as tools or rooms.
      required: [added, changed, unchanged, questions, reading]
      properties:
        added: {type: integer, format: int32, description: The number of new entries.}
        changed: {type: integer, format: int32, description: The number of existing entries that the file changes.}
        unchanged: {type: integer, format: int32, description: The number of entries that already are as the file lists them.}
        unitsAdded: {type: integer, format: int32, description: The number of new units. Only for tools.}
        questions: {type: array, items: {$ref: '#/components/schemas/FacilityImportQuestion'}, description: 'What the file leaves open, with the answers of the request. At most five.'}
        reading: {$ref: '#/components/schemas/TableReading'}
    FacilityImportQuestion:
      type: object
      description: Something about a file that only the keeper can decide.
      required: [parameter, options]
      properties:
        parameter: {type: string, description: The query parameter that takes the answer.}
        options: {type: array, items: {$ref: '#/components/schemas/FacilityImportOption'}, description: The possible answers. A dry run without an answer assumes the first.}
        answer: {type: string, description: The parameter's value in the request. Absent if it was not set.}
    FacilityImportOption:
      type: object
      description: A possible answer to a question about a file.
      required: [value, label, examples]
      properties:
        value: {type: string, description: The value for the parameter.}
        label: {type: string, description: "The file's name for the column, site or sheet. Empty if it has none."}
        examples: {type: array, items: {$ref: '#/components/schemas/FacilityImportExample'}, description: Up to three rows of the file.}
    FacilityImportExample:
      type: object
      description: A row that an answer applies to.
      required: [name, value]
      properties:
        name: {type: string, description: The name in the row.}
        value: {type: string, description: The cell that the question is about.}
    ResourcePhoto:
      type: object
      required: [link, linkExpiresAt]
      properties:
        link: {type: string, description: A path of this API or a URL of the object store. The link needs no token.}
        linkExpiresAt: {type: string, format: date-time, description: When `link` stops working.}
    ResourceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Resource'}, description: The resources of the facility.}
    FacilityChanges:
      type: object
      required: [revision, complete, bookings, resources]
      properties:
        revision: {type: string, description: An opaque value for `since` of the next request.}
        complete: {type: boolean, description: 'Whether these are all changes. If not, both lists are empty.'}
        bookings: {type: array, items: {$ref: '#/components/schemas/Booking'}, description: 'The new and changed bookings, in any state.'}
        resources: {type: array, items: {$ref: '#/components/schemas/Resource'}, description: 'The new and changed resources, with their units.'}
    Condition: {type: string, enum: [good, worn, damaged], description: The condition of a unit.}
    NewUnit:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x1F]*$', description: The code on the unit's label.}
        condition: {$ref: '#/components/schemas/Condition', description: 'The condition of the unit. Default: `good`.'}
    UnitEdit:
      type: object
      additionalProperties: false
      required: [condition, retired]
      properties:
        condition: {$ref: '#/components/schemas/Condition'}
        retired: {type: boolean, description: Whether the unit is out of service.}
        lost: {type: boolean, description: 'With `retired`: the unit is lost or beyond repair, and is retired even if bookings need it. Default: false.'}
    Unit:
      type: object
      required: [unitId, resourceId, code, condition, retired, status]
      properties:
        unitId: {type: string, format: uuid, description: The ID of the unit.}
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        code: {type: string, description: The code on the unit's label.}
        condition: {$ref: '#/components/schemas/Condition'}
        retired: {type: boolean, description: Whether the unit is out of service.}
        status: {$ref: '#/components/schemas/UnitStatus'}
        holder: {$ref: '#/components/schemas/UnitHolder', description: Who has a unit that is `out` or `overdue`. Only for the facility's keepers and for operators.}
        bookableFrom: {type: string, format: date-time, description: 'For an overdue tool: the earliest start of a new booking that counts on this unit. It moves on until the unit is back.'}
    UnitStatus:
      type: string
      description: 'Where the unit is now. `out` and `overdue`: it is handed out, whatever its condition. `lost`: it was retired as lost. More may be added.'
      enum: [on_shelf, out, overdue, damaged, lost, retired]
    UnitHolder:
      type: object
      required: [bookingId, due]
      properties:
        bookingId: {type: string, format: uuid, description: The booking for which the unit is handed out.}
        residentName: {type: string, description: 'The resident''s name, if one was given.'}
        due: {type: string, format: date-time, description: When the unit is due back.}
    Availability:
      type: object
      required: [resourceId, zone, free]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        zone: {type: string, description: The facility's IANA time zone.}
        free: {type: array, items: {$ref: '#/components/schemas/TimeWindow'}, description: The time ranges in which the resource can be booked.}
    BookingState: {type: string, enum: [held, requested, confirmed, in_use, completed, expired, refused, cancelled, no_show, overdue], description: '`requested`: confirmed by the resident and awaiting the keeper''s approval.'}
    NewLine:
      type: object
      additionalProperties: false
      required: [resourceId]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1, description: 'The units of an item resource. Default: 1.'}
    Consent:
      type: object
      additionalProperties: false
      required: [by, at]
      properties:
        by: {type: string, enum: [phone, in_person, in_writing], description: How the resident gave consent.}
        at: {type: string, format: date-time, description: When the resident gave consent.}
    NewBooking:
      type: object
      additionalProperties: false
      required: [start, end, lines]
      properties:
        residentId: {type: string, format: uuid, description: The resident that the booking is for. Required for a keeper or an agent.}
        residentName: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name by which the keeper can address the resident.}
        consent: {$ref: '#/components/schemas/Consent', description: The resident's consent to a booking made on their behalf.}
        start: {type: string, format: date-time, description: The start of the booking.}
        end: {type: string, format: date-time, description: The end of the booking.}
        people: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 1, description: 'Number of people. Default: 1.'}
        lines: {type: array, minItems: 1, maxItems: 20, items: {$ref: '#/components/schemas/NewLine'}, description: 'The booked resources, all at one facility.'}
        sign: {type: string, minLength: 1, maxLength: 80, pattern: '^[^\x00-\x1F]*$', description: 'What a stall offers. A booking with a sign always needs the keeper''s approval, and `GET /v1/markets` shows the sign only after it.'}
        overrideLimits: {type: boolean, description: 'For the facility''s keeper, who books for a resident: ignores the limits on length, step, notice and horizon, the fair-use rules and the area of a service at home. Opening hours, blackouts and groups still apply. Ignored for other callers. Default: false.'}
        visit: {$ref: '#/components/schemas/NewVisit'}
    NewVisit:
      type: object
      description: Where the worker goes. Required for a service at home (a resource with `rules.visitMetres`), which must be the only line. Each date of a series gets a copy. To change it, book again.
      additionalProperties: false
      required: [point, address]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the home.}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F]*$', description: 'The address, with the flat or unit.'}
        phone: {type: string, maxLength: 16, pattern: '^\+[1-9][0-9]{6,14}$', description: 'A number that the worker can call, in E.164. Default: none.'}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$', description: 'What the worker should know. All keepers of the facility can read it. Default: none.'}
    BookingVisit:
      type: object
      description: Present if the booking is a visit to the resident's home. It is empty once the visit's details are deleted. The address has an operation of its own.
      properties:
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance from the facility, rounded up to 100 metres.'}
        note: {type: string, description: 'The resident''s note. Absent from the responses to `createBooking` and `correctBooking`, because those are stored for retries.'}
        workerName: {type: string, description: The name that the assigned worker gave.}
        departedAt: {type: string, format: date-time, description: When the assigned worker left. Absent while there is none.}
        assignedToCaller: {type: boolean, description: 'True if the caller is the assigned worker. Default: false.'}
        needsCode: {type: boolean, description: 'True if the worker needs the resident''s access code to record the arrival: the resident booked and paid online, and the visit has not started. Default: false.'}
        unpaidNoShow: {type: boolean, description: 'True for a `no_show` whose fee was never paid, or was released because missing the visit was free. Reviving it needs `cashReceived`. Default: false.'}
        workerAbsent: {type: boolean, description: 'True if the booking was cancelled for free because no worker came in time. Default: false.'}
        bookedResourceId: {type: string, format: uuid, description: 'The service that the resident booked, if the office has sent a substitute since. Its prices still apply, and cancelling is free.'}
        lastDateAt: {type: string, format: date-time, description: The start of the last date of the visit's series. Absent without a series.}
    FreeSubstitutes:
      type: object
      required: [resourceIds]
      properties:
        resourceIds: {type: array, items: {type: string, format: uuid}, description: 'The home services, ordered by name.'}
    NewSubstitution:
      type: object
      additionalProperties: false
      required: [resourceId]
      properties:
        resourceId: {type: string, format: uuid, description: The home service that takes the visit.}
        restOfSeries: {type: boolean, description: 'Whether it also takes the later dates of the series. Default: false.'}
    SubstitutedDates:
      type: object
      required: [dates]
      properties:
        dates: {type: array, items: {$ref: '#/components/schemas/SubstitutedDate'}, description: 'The dates that were tried, earliest first.'}
    SubstitutedDate:
      type: object
      required: [bookingId, start]
      properties:
        bookingId: {type: string, format: uuid, description: The visit.}
        start: {type: string, format: date-time, description: Its start.}
        refused: {type: string, description: The problem code that says why the date keeps its worker. Absent if the substitute has it.}
    VisitDeparture:
      type: object
      additionalProperties: false
      properties:
        workerName: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: 'The name that the resident is notified of. Default: none.'}
    VisitAddress:
      type: object
      required: [point, address]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of the home, in WGS 84.'}
        address: {type: string, description: 'The address, with the flat or unit.'}
        phone: {type: string, description: 'A number that the worker can call, in E.164. Absent if the resident gave none.'}
    Price:
      type: object
      additionalProperties: false
      description: A non-negative amount in minor units (fen for CNY).
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
      example: {amount: 1250, currency: CNY}
    RefundTier:
      type: object
      additionalProperties: false
      required: [untilHoursBefore, percent]
      properties:
        untilHoursBefore: {type: integer, format: int32, minimum: 0, maximum: 8760, description: The tier applies until this many hours before the start.}
        percent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Refunded share of the fee, in percent.'}
    PriceRate:
      type: object
      additionalProperties: false
      description: A price with the conditions under which it applies, in the facility's time zone. It has either `perHour` or `perDay`.
      properties:
        perHour: {$ref: '#/components/schemas/Price', description: The price per hour.}
        perDay: {$ref: '#/components/schemas/Price', description: 'The price per loan day. The day of the start counts, and the day of the return does not. A booking within one day counts as one.'}
        days: {type: array, maxItems: 7, items: {type: string, pattern: '^(monday|tuesday|wednesday|thursday|friday|saturday|sunday)$'}, description: 'The weekdays, such as `saturday`. Default: every day.'}
        from: {$ref: '#/components/schemas/ClockTime', description: 'The time of day from which it applies. Requires `to` and `perHour`. Default: all day.'}
        to: {$ref: '#/components/schemas/ClockTime', description: 'The time of day until which it applies. If it is before `from`, the rate begins on each of its days and ends on the next.'}
        group: {$ref: '#/components/schemas/Group', description: 'The group whose members pay it. Default: all residents.'}
    Pricing:
      type: object
      additionalProperties: false
      description: Prices per room or unit, in the city's currency. A resource without pricing is free.
      properties:
        perBooking: {$ref: '#/components/schemas/Price', description: 'The fixed price per booking. Default: none.'}
        perHour: {$ref: '#/components/schemas/Price', description: 'The price per hour, for the time that no rate matches. Default: none.'}
        rates: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/PriceRate'}, description: 'Prices that depend on the day, the hour or the group. The first matching rate prices each minute or loan day. Either all have `perHour`, or all have `perDay`. In an edit, omit it to keep the current ones. Default: none.'}
        deposit: {$ref: '#/components/schemas/Price', description: 'The refundable deposit. Default: none.'}
        refunds: {type: array, maxItems: 10, description: 'Refund tiers: `percent` of the fee is refunded on cancellation until `untilHoursBefore` hours before the start. Nothing is refunded after the last tier. Without tiers, the full fee is refunded.', items: {$ref: '#/components/schemas/RefundTier'}}
    PaymentMethod: {type: string, enum: [provider, cash], description: '`provider`: paid through the payment provider. `cash`: paid to the keeper.'}
    Payment:
      x-name: BookingPaymentMeans
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]*$', description: Payment token from the wallet or card.}
        checkout: {type: boolean, description: 'With the method `provider`, instead of `token`: the payment waits until the payer completes a checkout (`createBookingCheckout`). Default: false.'}
    BookingServices:
      type: object
      required: [rooms, tools, medicine, lockers]
      properties:
        rooms: {type: boolean, description: At least one room can be booked.}
        tools: {type: boolean, description: At least one item can be borrowed.}
        medicine: {type: boolean, description: At least one medicine is listed.}
        lockers: {type: boolean, description: At least one locker cell is in service.}
        markets: {type: boolean, description: At least one market has stalls. Stalls do not count as `tools`.}
        care: {type: boolean, description: At least one care slot can be booked. Care slots do not count as `rooms`.}
        visits: {type: boolean, description: At least one service at home has a worker. Such services do not count as `tools`.}
    MarketList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Market'}, description: The markets.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    Market:
      type: object
      required: [facilityId, name, location, zone, dates]
      properties:
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        name: {type: string, description: The name of the facility.}
        secondName: {type: string, description: The name in a second language.}
        address: {type: string, description: The street address.}
        secondAddress: {type: string, description: The address in a second language.}
        location: {$ref: '#/components/schemas/GeoPoint', description: The location of the facility.}
        zone: {type: string, description: The facility's IANA time zone.}
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance in metres, if a location was given.'}
        dates: {type: array, items: {$ref: '#/components/schemas/MarketDate'}, description: 'The dates that have not ended, earliest first.'}
    MarketDate:
      type: object
      required: [date, start, end, stalls, freeStalls, waiting, signs, bookable]
      properties:
        date: {type: string, format: date, description: 'The day of the start, in the facility''s time zone.'}
        start: {type: string, format: date-time, description: When the market opens.}
        end: {type: string, format: date-time, description: When the market closes.}
        stalls: {type: integer, format: int32, description: Number of stalls in service.}
        freeStalls: {type: integer, format: int32, description: Number of stalls that are free from the start to the end.}
        waiting: {type: integer, format: int32, description: Number of entries on the waiting list.}
        signs: {type: array, items: {type: string}, description: 'The approved signs, in the order of booking.'}
        bookable: {type: array, items: {$ref: '#/components/schemas/BookableStalls'}, description: 'The kinds of stall whose rules allow a booking from the start to the end now. Empty once the market has begun.'}
    BookableStalls:
      type: object
      required: [resourceId, freeStalls]
      properties:
        resourceId: {type: string, format: uuid, description: The resource to book or to wait for.}
        freeStalls: {type: integer, format: int32, description: Number of its stalls that are free.}
    Confirmation:
      type: object
      additionalProperties: false
      properties:
        payment: {$ref: '#/components/schemas/Payment', description: How the fee and the deposit are paid. Not needed for a free booking.}
        payAtCounter: {type: boolean, description: 'Confirms without a payment; the resident pays the keeper on arrival. Only where the booking has `canPayAtCounter`. Ignored if `payment` is given.'}
    Cancellation:
      type: object
      additionalProperties: false
      properties:
        keptAtMost: {$ref: '#/components/schemas/Price', description: 'The maximum cancellation fee that the caller accepts. Default: 0.'}
        reason: {$ref: '#/components/schemas/BookingCancellationReason', description: 'Why staff cancel. The resident reads it. It is ignored for other callers, and for a booking that has started. Default: none.'}
    BookingCancellationReason:
      type: string
      description: '`resident_asked`: the resident asked for it. `not_usable`: the room or item cannot be used. `needed_otherwise`: the time is needed for something else. `no_staff`: no staff are available. These three also add the time to the `blackouts` of the booking''s rooms. More may be added.'
      enum: [resident_asked, not_usable, needed_otherwise, no_staff, other]
    CancellationTerms:
      type: object
      required: [refund, kept, deposit]
      properties:
        refund: {$ref: '#/components/schemas/Price', description: The part of the fee that is refunded.}
        kept: {$ref: '#/components/schemas/Price', description: 'The cancellation fee: the part of the fee that the facility keeps.'}
        deposit: {$ref: '#/components/schemas/Price', description: The deposit that is returned.}
        changesAt: {type: string, format: date-time, description: Time at which the refund next decreases. Absent if it does not change before the start.}
        countsAsNoShow: {type: boolean, description: 'True if cancelling now counts as a no-show, because the booked time has begun. Default: false.'}
    Charges:
      type: object
      required: [fee, deposit]
      properties:
        fee: {$ref: '#/components/schemas/Price', description: The price of the booking.}
        deposit: {$ref: '#/components/schemas/Price', description: The refundable deposit.}
    BookingPayment:
      type: object
      description: '`authorised`: the amount is held. `capturing`, `captured`: the amount in `taken` is charged. `capture_refused`: the provider refused to capture the held amount. `releasing`, `released`: the hold is released.'
      required: [purpose, method, amount, state]
      properties:
        purpose: {type: string, enum: [fee, deposit], description: Whether the payment is for the fee or the deposit.}
        method: {$ref: '#/components/schemas/PaymentMethod'}
        amount: {$ref: '#/components/schemas/Price', description: The amount of the payment.}
        state: {type: string, enum: [pending, authorised, refused, capturing, captured, capture_refused, releasing, released], description: The state of the payment at the provider or the counter.}
        taken: {$ref: '#/components/schemas/Price', description: The part of `amount` that is charged.}
        until: {type: string, format: date-time, description: 'For an extension: the booking''s new end, which applies once this payment is authorised.'}
        from: {type: string, format: date-time, description: 'For a move before the start: the booking''s new start, which applies once this payment is authorised.'}
        checkout: {type: boolean, description: 'True if it is paid by checkout. `authorised` then means paid, and whatever is not `taken` in the end is refunded; `listBookingCheckouts` shows those refunds. Default: false.'}
        neverPaid: {type: boolean, description: 'True if the payment is `releasing` or `released` without having been authorised, so that nothing is known to go back. Default: false.'}
        payBy: {type: string, format: date-time, description: 'The deadline for paying by checkout. Present only while such a payment is `pending`.'}
        refunded: {$ref: '#/components/schemas/Price', description: The part of `taken` that staff have refunded since. Absent if there is none.}
    DepositSettlement:
      type: object
      additionalProperties: false
      required: [keep]
      properties:
        keep: {$ref: '#/components/schemas/Price', description: The part of the deposit that the facility keeps. The rest is returned.}
        damageId: {type: string, format: uuid, description: The damage report that justifies keeping the amount.}
    NewDamage:
      type: object
      additionalProperties: false
      required: [description]
      properties:
        unitId: {type: string, format: uuid, description: 'The damaged unit, if the damage concerns one.'}
        description: {type: string, minLength: 1, maxLength: 1000, pattern: '^[^\x00]*$', description: What is damaged.}
        photoIds: {type: array, maxItems: 10, description: IDs of photos uploaded with `POST /v1/photos`., items: {type: string, format: uuid}}
    Damage:
      type: object
      required: [damageId, bookingId, description, reportedAt]
      properties:
        damageId: {type: string, format: uuid, description: The ID of the damage report.}
        bookingId: {type: string, format: uuid, description: The ID of the booking.}
        unitId: {type: string, format: uuid, description: 'The damaged unit, if the damage concerns one.'}
        description: {type: string, description: What is damaged.}
        photo: {type: string, description: A text that names a photo outside Yike. Only reports from before release 0.9.0 have it.}
        photoIds: {type: array, items: {type: string, format: uuid}, description: IDs of photos uploaded with `POST /v1/photos`.}
        kept: {$ref: '#/components/schemas/Price', description: 'The part of the deposit that was kept for this damage, if any.'}
        reportedAt: {type: string, format: date-time, description: When the damage was reported.}
    DamageList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Damage'}, description: The damage reports.}
    RefundItem: {$ref: 'common.yaml#/components/schemas/RefundItem'}
    RefundBearer: {$ref: 'common.yaml#/components/schemas/RefundBearer'}
    RefundPreview: {$ref: 'common.yaml#/components/schemas/RefundPreview'}
    NewAdjustment: {$ref: 'common.yaml#/components/schemas/NewAdjustment'}
    Adjustment: {$ref: 'common.yaml#/components/schemas/Adjustment'}
    AdjustmentList: {$ref: 'common.yaml#/components/schemas/AdjustmentList'}
    BookingRefundRequest:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        items: {type: array, maxItems: 2, items: {$ref: '#/components/schemas/RefundItem'}, description: 'The items to refund: `fee`, with one piece for each booked unit, and `deposit`, the part of it that was kept. Default: none.'}
        amount: {$ref: '#/components/schemas/BookingRefundAmount', description: 'The amount to refund. Default: the price of `items`, or without any the whole refundable amount.'}
        reason: {type: string, enum: [faulty, not_usable, charged_by_mistake, goodwill, other], description: The reason for the refund.}
        bearer: {type: string, minLength: 1, maxLength: 20, description: 'Who bears the cost: `facility`, or for an operator also `city`. Default: `facility`.'}
    BookingRefundAmount:
      type: object
      additionalProperties: false
      description: A positive amount in minor units.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 1, maximum: 1000000000000, description: 'The amount, in minor units of the currency.'}
        currency: {type: string, pattern: '^[A-Z]{3}$', description: ISO 4217 currency code.}
    BookingRefund:
      type: object
      required: [refundId, amount, reason, bearer, to, status, at]
      properties:
        refundId: {type: string, format: uuid, description: The ID of the refund.}
        amount: {$ref: '#/components/schemas/Price', description: The refunded or waived amount.}
        reason: {type: string, description: 'The reason from the request, or `cut_short` or `fewer_units` for a refund that follows from a change by staff. More may be added.'}
        bearer: {type: string, description: '`facility` or `city`.'}
        to: {type: string, description: '`original_payment`, `cash` (the keeper pays it back) or `waived` (it was not charged yet). More may be added.'}
        status: {type: string, enum: [pending, done, failed], description: '`failed`: the provider refused it, and the amount can be refunded again.'}
        at: {type: string, format: date-time, description: When it was recorded.}
        by: {type: string, description: The subject of the login that recorded it. Only for staff.}
    NewBookingCorrection:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {type: string, enum: [swap_unit, undo_hand_out, undo_return, undo_cash, excuse_no_show], description: '`swap_unit`: the borrower has `newUnitId` instead of `unitId`. `undo_hand_out`: nothing was handed out, and the booking is confirmed again. `undo_return`: the borrower still has the returned units. `undo_cash`: the recorded cash was not received, and is due at the counter. `excuse_no_show`: a no-show or late cancellation no longer counts towards a suspension.'}
        unitId: {type: string, format: uuid, description: 'For `swap_unit`, the unit that is recorded as handed out. For `undo_return`, the only unit to restore; default: all that were returned.'}
        newUnitId: {type: string, format: uuid, description: 'For `swap_unit`, the unit that the borrower has instead.'}
        damaged: {type: boolean, description: 'For `swap_unit`: whether `unitId` is damaged, and is not lent until it is repaired. Default: false.'}
        end: {type: string, format: date-time, description: 'For `undo_return` of a completed booking: when the new booking ends. Default: the end of the completed one.'}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$', description: The reason for the correction. The resident can read it.}
    BookingCorrection:
      type: object
      required: [correctionId, kind, at]
      properties:
        correctionId: {type: string, format: uuid, description: The ID of the correction.}
        kind: {type: string, description: 'What was corrected: `revived`, `lent_early`, `fewer_units`, `unit_swapped`, `unit_lost`, `cut_short`, `hand_out_undone`, `return_undone`, `continues`, `cash_undone` or `no_show_excused`. More may be added.'}
        note: {type: string, description: The reason that staff gave.}
        otherBookingId: {type: string, format: uuid, description: 'For `return_undone`, the booking that continues this one. For `continues`, the booking that this one continues.'}
        at: {type: string, format: date-time, description: When it was recorded.}
        by: {type: string, description: The subject of the login that recorded it. Only for staff.}
    BookingCorrectionList:
      type: object
      required: [items, refunds]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/BookingCorrection'}, description: The corrections.}
        refunds: {type: array, items: {$ref: '#/components/schemas/BookingRefund'}, description: The refunds and waivers.}
    BookingContact:
      type: object
      properties:
        phone: {type: string, description: The verified phone number in E.164. Absent if there is none.}
        email: {type: string, description: The verified email address. Absent if there is none.}
        typedPhone: {type: string, description: 'The number on the facility''s own record of the borrower, in E.164. It is not verified.'}
    NewMedicine:
      type: object
      additionalProperties: false
      required: [name, overTheCounter, perPersonPerDay]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name of the medicine.}
        secondName: {type: string, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: 'The name in a second language.'}
        overTheCounter: {type: boolean, description: Confirms that the medicine needs no prescription.}
        perPersonPerDay: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Maximum pieces per resident per calendar day, in the facility''s time zone.'}
        perDay: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Maximum pieces per day for all residents together.}
    MedicineEdit:
      type: object
      additionalProperties: false
      required: [name, perPersonPerDay]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name of the medicine.}
        secondName: {type: string, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: 'The name in a second language. Omit it to keep the current value; send an empty string to remove it.'}
        perPersonPerDay: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Maximum pieces per resident per calendar day, in the facility''s time zone.'}
        perDay: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Maximum pieces per day for all residents together. Absent for no limit.}
        retired: {type: boolean, default: false, description: 'Whether the medicine is no longer dispensed. Default: false.'}
    Medicine:
      type: object
      required: [medicineId, facilityId, name, perPersonPerDay, retired, available, createdAt]
      properties:
        medicineId: {type: string, format: uuid, description: The ID of the medicine.}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        name: {type: string, description: The name of the medicine.}
        secondName: {type: string, description: The name in a second language.}
        perPersonPerDay: {type: integer, format: int32, description: 'Maximum pieces per resident per calendar day, in the facility''s time zone.'}
        perDay: {type: integer, format: int32, description: Maximum pieces per day for all residents together. Absent for no limit.}
        retired: {type: boolean, description: Whether the medicine is no longer dispensed.}
        available: {type: integer, format: int32, description: Number of pieces that are neither expired nor recalled.}
        nextExpiry: {type: string, format: date, description: Expiry date of the lot that is dispensed next.}
        createdAt: {type: string, format: date-time, description: When the medicine was listed.}
        version: {type: integer, format: int32, description: 'Increases with each edit. In double quotes, it is the ETag for `If-Match`.'}
    MedicineList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Medicine'}, description: The medicines of the facility.}
    NewLot:
      type: object
      additionalProperties: false
      required: [code, expiresOn, quantity]
      properties:
        code: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x1F]*$', description: The lot number on the package.}
        expiresOn: {type: string, format: date, description: 'The expiry date, in the facility''s time zone. The lot is not dispensed on or after this day.'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Number of pieces.}
    LotRecall:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$', description: Why the lot is recalled.}
    Lot:
      type: object
      required: [lotId, medicineId, code, expiresOn, received, remaining]
      properties:
        lotId: {type: string, format: uuid, description: The ID of the lot.}
        medicineId: {type: string, format: uuid, description: The ID of the medicine.}
        code: {type: string, description: The lot number on the package.}
        expiresOn: {type: string, format: date, description: 'The expiry date, in the facility''s time zone. The lot is not dispensed on or after this day.'}
        received: {type: integer, format: int32, description: Number of pieces received.}
        remaining: {type: integer, format: int32, description: Number of pieces left.}
        recalled: {type: string, description: 'Reason for the recall, if the lot is recalled.'}
    LotList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Lot'}, description: The lots of the medicine.}
    NewDispensing:
      type: object
      additionalProperties: false
      required: [quantity]
      properties:
        residentId: {type: string, format: uuid, description: 'The receiving resident, if no `code` is given.'}
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$', description: The resident's medicine box code.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Number of pieces dispensed.}
    MedicineCode:
      type: object
      required: [code, validUntil]
      properties:
        code: {type: string, description: The code that the resident shows to receive medicine.}
        validUntil: {type: string, format: date-time, description: When the code expires.}
    DispensingPart:
      type: object
      required: [lotId, code, quantity]
      properties:
        lotId: {type: string, format: uuid, description: The ID of the lot.}
        code: {type: string, description: The lot number on the package.}
        quantity: {type: integer, format: int32, description: Number of pieces taken from this lot.}
    Dispensing:
      type: object
      required: [dispensingId, medicineId, residentId, quantity, parts, at]
      properties:
        dispensingId: {type: string, format: uuid, description: The ID of the dispensing.}
        medicineId: {type: string, format: uuid, description: The ID of the medicine.}
        medicineName: {type: string, description: The name of the medicine.}
        medicineSecondName: {type: string, description: The medicine's name in a second language.}
        residentId: {type: string, format: uuid, description: The ID of the resident.}
        quantity: {type: integer, format: int32, description: Number of pieces dispensed.}
        parts: {type: array, items: {$ref: '#/components/schemas/DispensingPart'}, description: The lots that the pieces came from.}
        at: {type: string, format: date-time, description: When the medicine was dispensed.}
    DispensingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Dispensing'}, description: The dispensings on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    Datum: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
    Found:
      type: object
      required: [resourceId, facilityId, facilityName, location, kind, name, features]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        facilityName: {type: string, description: The name of the facility.}
        facilitySecondName: {type: string, description: The facility's name in a second language.}
        location: {$ref: '#/components/schemas/GeoPoint', description: The location of the facility.}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        name: {type: string, description: The name of the resource.}
        secondName: {type: string, description: The name in a second language.}
        picture: {type: string, description: 'The ID of an illustration, shown while there is no photo.'}
        photoId: {type: string, format: uuid, description: The ID of the first photo.}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}, description: Equipment and accessibility features.}
        categories: {type: array, items: {type: string}, description: Its categories. Absent if it has none.}
        loanDays: {type: integer, format: int32, description: The length of a loan in days. Absent unless its loans count in days.}
        renewals: {type: integer, format: int32, description: How often a resident may renew such a loan.}
        capacity: {type: integer, format: int32, description: The maximum number of people. Absent if the keeper has set none.}
        pricing: {$ref: '#/components/schemas/Pricing', description: The prices. Absent if the resource is free.}
        visitMetres: {type: integer, format: int32, description: 'How far from the facility a service at home is offered, in metres. Absent for any other resource.'}
        distanceMetres: {type: integer, format: int32, description: 'Straight-line distance in metres, if a location was given.'}
        free: {$ref: '#/components/schemas/TimeWindow', description: 'The first free time that matches, if a time range was given.'}
    FoundList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Found'}, description: The matching resources.}
        total: {type: integer, format: int32, description: 'The number of resources on all pages. `from` and `until` do not reduce it.'}
        categories: {type: array, items: {$ref: '#/components/schemas/ResourceCategoryCount'}, description: 'The categories of the matching resources, the largest first, and at most 200. `category`, `from` and `until` do not reduce the counts.'}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    NewCalendar:
      type: object
      additionalProperties: false
      properties:
        resourceId: {type: string, format: uuid, description: 'For a keeper: the resource whose calendar is linked. Default: the calling resident''s calendar.'}
    Calendar:
      type: object
      required: [calendarId, revoked, createdAt]
      properties:
        calendarId: {type: string, format: uuid, description: The ID of the calendar link.}
        residentId: {type: string, format: uuid, description: The resident whose bookings the calendar shows. Absent for a resource's calendar.}
        resourceId: {type: string, format: uuid, description: The resource whose bookings the calendar shows. Absent for a resident's calendar.}
        path: {type: string, description: Path of the calendar feed. Returned only when the link is created.}
        revoked: {type: boolean, description: Whether the link was revoked and no longer works.}
        createdAt: {type: string, format: date-time, description: When the link was created.}
    CalendarList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Calendar'}, description: The calendar links.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    FreeSpan:
      type: object
      required: [from, until]
      properties:
        from: {type: string, format: date-time, description: The start of the free time.}
        until: {type: string, format: date-time, description: The end of the free time.}
    ResourceAvailability:
      type: object
      required: [resourceId, kind, name, availabilities]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        name: {type: string, description: The name of the resource.}
        availabilities: {type: array, items: {$ref: '#/components/schemas/FreeSpan'}, description: The free time ranges in the next 7 days.}
    FeedContent:
      type: object
      required: [resources]
      properties:
        resources: {type: array, items: {$ref: '#/components/schemas/ResourceAvailability'}, description: The resources of the facility.}
    AvailabilityFeed:
      type: object
      required: [lastUpdated, ttlSeconds, data]
      properties:
        lastUpdated: {type: string, format: date-time, description: When the feed was generated.}
        ttlSeconds: {type: integer, format: int32, description: Seconds until the feed should be polled again.}
        data: {$ref: '#/components/schemas/FeedContent', description: The content of the feed.}
    LockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[A-Za-z0-9_-]+$', description: ID of the lock or box at the lock provider.}
    LockState:
      type: object
      required: [resourceId, state]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        state: {type: string, enum: [setting, set, refused], description: '`set`: the code is stored in the lock. A code is sent a day before it is valid, and is `setting` until then.'}
    UnsentCode:
      type: object
      required: [bookingId, resourceId, validFrom, reason]
      properties:
        bookingId: {type: string, format: uuid, description: The ID of the booking.}
        resourceId: {type: string, format: uuid, description: The resource whose lock lacks the code.}
        validFrom: {type: string, format: date-time, description: When the code should start to work.}
        reason: {type: string, enum: [lock_full, unreachable, refused], description: '`lock_full`: the lock has no space for another code. `unreachable`: several attempts failed. Both are retried. `refused`: the provider rejected the lock or the code for good.'}
    UnsentCodes:
      type: object
      required: [items]
      properties:
        items: {type: array, maxItems: 100, description: 'The codes, the earliest first.', items: {$ref: '#/components/schemas/UnsentCode'}}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    OfflineCode:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]{4,12}$', description: The code that the lock verifies without a connection.}
    NewRefusal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, enum: [unsuitable, needed_otherwise, not_for_this_resident, other], description: Why the request was refused.}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$', description: A note shown to the resident.}
    Refusal:
      type: object
      required: [reason]
      properties:
        reason: {type: string, enum: [unsuitable, needed_otherwise, not_for_this_resident, other, not_decided_in_time], description: Why the request was refused.}
        note: {type: string, description: The keeper's note to the resident.}
    NewTime:
      type: object
      additionalProperties: false
      required: [start, end]
      properties:
        start: {type: string, format: date-time, description: The new start of the booking.}
        end: {type: string, format: date-time, description: The new end of the booking.}
        payment: {$ref: '#/components/schemas/Payment', description: How an extension is paid. Required if it raises the price.}
        costsAtMost: {$ref: '#/components/schemas/Price', description: 'The maximum extra cost of an extension that the caller accepts. Default: 0.'}
        keptAtMost: {$ref: '#/components/schemas/Price', description: 'The most that the facility may keep for time that is removed before the start. Default: 0.'}
    ClaimedUnit:
      type: object
      required: [unitId, out]
      properties:
        unitId: {type: string, format: uuid, description: 'The planned or handed-out unit. For a room, the room or its parts.'}
        out: {type: boolean, description: Whether the unit is handed out and not yet returned.}
    BookingLine:
      type: object
      required: [resourceId, quantity, units]
      properties:
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        quantity: {type: integer, format: int32, description: Number of units booked; 1 for a room.}
        units: {type: array, items: {$ref: '#/components/schemas/ClaimedUnit'}, description: The units assigned to the booking.}
    Booking:
      type: object
      required: [bookingId, facilityId, residentId, start, end, people, lines, state, version, createdAt]
      properties:
        bookingId: {type: string, format: uuid, description: The ID of the booking.}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        residentId: {type: string, format: uuid, description: The ID of the resident.}
        residentName: {type: string, description: 'The resident''s name, if one was given.'}
        sign: {type: string, description: What the stall offers.}
        visit: {$ref: '#/components/schemas/BookingVisit'}
        deskCode: {type: string, description: Code that the resident shows to the keeper at the desk. It does not open any lock., example: 7QK2}
        start: {type: string, format: date-time, description: The start of the booking.}
        end: {type: string, format: date-time, description: The end of the booking.}
        people: {type: integer, format: int32, description: Number of people.}
        lines: {type: array, items: {$ref: '#/components/schemas/BookingLine'}, description: 'The booked resources, all at one facility.'}
        state: {$ref: '#/components/schemas/BookingState'}
        heldUntil: {type: string, format: date-time, description: Expiry time of the hold. Present while the booking is held.}
        decideBy: {type: string, format: date-time, description: Deadline for the keeper's decision. Present while the booking is requested.}
        presentTime: {$ref: '#/components/schemas/TimeWindow', description: The time that the booking keeps until the keeper approves a change of time. Present only while that approval is pending.}
        refused: {$ref: '#/components/schemas/Refusal', description: Why the booking was refused. Present only in state `refused`.}
        cancellationReason: {$ref: '#/components/schemas/BookingCancellationReason', description: 'Why staff cancelled the booking, if they gave a reason.'}
        notMoved: {$ref: '#/components/schemas/Refusal', description: Why a change of time was refused. The booking keeps its previous time.}
        consent: {$ref: '#/components/schemas/Consent', description: The resident's consent to a booking made on their behalf.}
        bookedBy: {type: string, description: 'The caller who booked on behalf of the resident, if any.'}
        seriesId: {type: string, format: uuid, description: The series that the booking belongs to.}
        charges: {$ref: '#/components/schemas/Charges', description: The fee and the deposit. Absent for a free booking.}
        payments: {type: array, items: {$ref: '#/components/schemas/BookingPayment'}, description: The payments of the fee and the deposit.}
        canPayAtCounter: {type: boolean, description: 'True on a held booking with a price, if it is a visit, or if the city has no token provider and the facility takes no checkouts. For a keeper, also if it was booked on behalf of the resident. Otherwise absent.'}
        dueAtCounter: {$ref: '#/components/schemas/Price', description: 'The fee plus the deposit, which the resident still has to pay to the keeper.'}
        byDays: {type: boolean, description: 'True for a loan that was booked by its first day. It can be collected until closing time, and moved to the times of `listLoanDaysForMove`. Default: false.'}
        movedByKeeper: {type: boolean, description: 'True if the keeper, not the resident, chose the present time. Cancelling or missing it then costs nothing and does not count as a no-show. Default: false.'}
        delayed: {type: boolean, description: 'True while an upcoming booking has no unit, because units are overdue, damaged or lost. Cancelling or missing it costs nothing. Absent otherwise.'}
        relocated: {type: boolean, description: 'True if the facility moved after the booking was made and before it began. Cancelling or missing it then costs nothing. Absent otherwise.'}
        kept: {$ref: '#/components/schemas/Price', description: The part of the fee that the facility keeps.}
        version: {type: integer, format: int64, minimum: 1, description: Increases with each change.}
        createdAt: {type: string, format: date-time, description: When the booking was created.}
    BookingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Booking'}, description: The bookings on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    NewSeries:
      type: object
      additionalProperties: false
      required: [booking, recurrence]
      properties:
        booking: {$ref: '#/components/schemas/NewBooking', description: 'The first occurrence, which the recurrence rule repeats.'}
        recurrence: {type: string, minLength: 1, maxLength: 200, description: 'An RFC 5545 recurrence rule, without the `RRULE:` prefix.', example: FREQ=WEEKLY;COUNT=10}
    Occurrence:
      type: object
      description: One occurrence of a series, with either a booking or the problem code of its refusal.
      required: [start, end]
      properties:
        start: {type: string, format: date-time, description: The start of the occurrence.}
        end: {type: string, format: date-time, description: The end of the occurrence.}
        bookingId: {type: string, format: uuid, description: The booking of this occurrence. Absent if it was refused.}
        state: {$ref: '#/components/schemas/BookingState'}
        refused: {type: string, description: Problem code with which the occurrence was refused when the series was created.}
        serviceId: {type: string, format: uuid, description: 'The home service that makes this visit, which can be a substitute. Absent for other bookings, and when the series is created.'}
    Series:
      type: object
      required: [seriesId, occurrences]
      properties:
        seriesId: {type: string, format: uuid, description: The ID of the series.}
        occurrences: {type: array, items: {$ref: '#/components/schemas/Occurrence'}, description: The occurrences of the series.}
        due: {$ref: '#/components/schemas/Price', description: 'The fees and deposits of the held occurrences, which `confirmSeries` pays. For a keeper, also of those that are paid on arrival. Absent if nothing is due, and in the response of `createSeries`.'}
    WaitingState: {type: string, enum: [waiting, offered, taken, lapsed, left, passed], description: '`offered`: held for the resident. `lapsed`: the offer expired unconfirmed. `passed`: the time started without becoming free, or was closed.'}
    NewWaiting:
      type: object
      additionalProperties: false
      required: [resourceId, start, end]
      properties:
        residentId: {type: string, format: uuid, description: The waiting resident. Required for an agent.}
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        start: {type: string, format: date-time, description: The start of the wanted time.}
        end: {type: string, format: date-time, description: The end of the wanted time.}
        sign: {type: string, minLength: 1, maxLength: 80, pattern: '^[^\x00-\x1F]*$', description: The `sign` of the booking that is offered.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1, description: 'Number of units. Default: 1.'}
        people: {type: integer, format: int32, minimum: 1, maximum: 10000, description: 'The `people` of the booking that is offered. Default: 1.'}
        residentName: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The `residentName` of the booking that is offered.}
    Waiting:
      type: object
      required: [waitingId, resourceId, residentId, start, end, quantity, state, createdAt]
      properties:
        waitingId: {type: string, format: uuid, description: The ID of the waiting list entry.}
        resourceId: {type: string, format: uuid, description: The ID of the resource.}
        residentId: {type: string, format: uuid, description: The ID of the resident.}
        start: {type: string, format: date-time, description: The start of the wanted time.}
        end: {type: string, format: date-time, description: The end of the wanted time.}
        quantity: {type: integer, format: int32, description: Number of units wanted.}
        state: {$ref: '#/components/schemas/WaitingState'}
        bookingId: {type: string, format: uuid, description: The offered booking.}
        position: {type: integer, format: int32, minimum: 1, description: 'Position among the entries for this resource at an overlapping time; 1 is next. Present only in state `waiting`.'}
        sign: {type: string, description: The `sign` of the booking that is offered.}
        createdAt: {type: string, format: date-time, description: When the resident joined the waiting list.}
    WaitingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Waiting'}, description: The waiting list entries on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    AccessCode:
      type: object
      required: [code, validFrom, validUntil]
      properties:
        code: {type: string, description: The code that opens the booked resources.}
        offlineCode: {type: string, description: The lock's offline code. Present while the access code has not reached a lock.}
        locks: {type: array, description: Locks of the booked resources. Absent if none is at a lock provider., items: {$ref: '#/components/schemas/LockState'}}
        validFrom: {type: string, format: date-time, description: When the code starts to work.}
        validUntil: {type: string, format: date-time, description: When the code stops working.}
    OpeningTry:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$', description: The code that was entered at the keypad.}
    CellOpeningTry:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$', description: The code that was entered at the keypad.}
        cell: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: Label of the cell to open.}
    Opening:
      type: object
      required: [bookingId, end]
      properties:
        bookingId: {type: string, format: uuid, description: The ID of the booking.}
        end: {type: string, format: date-time, description: The end of the booking.}
    CellSize:
      type: string
      description: The size of a locker cell.
      enum: [small, medium, large]
    NewCell:
      type: object
      additionalProperties: false
      required: [label, size]
      properties:
        label: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: The label on the cell's door.}
        size: {$ref: '#/components/schemas/CellSize'}
        lockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[\x21-\x7E]+$', description: ID of the lock at the lock provider.}
        offlineCode: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]+$', description: The offline code stored in the cell's lock.}
    CellEdit:
      type: object
      additionalProperties: false
      required: [retired]
      properties:
        lockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[\x21-\x7E]+$', description: 'ID of the lock at the lock provider. Send `null` to remove it.'}
        offlineCode: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]+$', description: 'The offline code stored in the lock. If omitted, it is unchanged.'}
        retired: {type: boolean, description: Whether the cell is out of service.}
    Cell:
      type: object
      required: [cellId, facilityId, label, size, free, retired]
      properties:
        cellId: {type: string, format: uuid, description: The ID of the locker cell.}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        label: {type: string, description: The label on the cell's door.}
        size: {$ref: '#/components/schemas/CellSize'}
        free: {type: boolean, description: Whether the cell is not held.}
        lockId: {type: string, description: 'ID of the lock at the lock provider. Only for the keeper and operators.'}
        retired: {type: boolean, description: Whether the cell is out of service.}
    CellList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Cell'}, description: The cells of the locker.}
    NewParcel:
      type: object
      additionalProperties: false
      required: [facilityId, size, residentId]
      properties:
        fleetId: {type: string, format: uuid, description: The carrier's fleet. Required only if the caller acts for several fleets.}
        facilityId: {type: string, format: uuid, description: The locker that the parcel goes into.}
        size: {$ref: '#/components/schemas/CellSize', description: Minimum cell size.}
        residentId: {type: string, format: uuid, description: The recipient of the parcel.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The carrier's own reference number.}
    OutgoingParcel:
      type: object
      additionalProperties: false
      required: [fleetId, facilityId, size]
      properties:
        fleetId: {type: string, format: uuid, description: The carrier that collects the parcel.}
        facilityId: {type: string, format: uuid, description: The locker that the parcel goes into.}
        size: {$ref: '#/components/schemas/CellSize', description: Minimum cell size.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The carrier's own reference number.}
    CellHoldState:
      type: string
      description: |-
        `held`: awaiting deposit. `stored`: awaiting collection. `uncollected`: to be taken back. `released`: the hold has ended.
      enum: [held, stored, uncollected, released]
    CellHold:
      type: object
      required: [holdId, purpose, facilityId, facilityName, point, cell, size, state, collectors, createdAt]
      properties:
        holdId: {type: string, format: uuid, description: The ID of the cell hold.}
        purpose: {type: string, enum: [order, parcel], description: Whether the cell is held for an order or a parcel.}
        sent: {type: boolean, description: 'Whether the parcel is outgoing: the resident deposits it and the carrier collects it.'}
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        facilityName: {type: string, description: The name of the facility.}
        facilitySecondName: {type: string, description: The facility's name in a second language.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the locker.}
        cell: {type: string, description: The label on the cell's door.}
        size: {$ref: '#/components/schemas/CellSize'}
        state: {$ref: '#/components/schemas/CellHoldState'}
        outcome: {type: string, enum: [collected, taken_back, given_up, never_dropped], description: How the hold ended.}
        orderId: {type: string, format: uuid, description: The order that the cell is held for. Absent for a parcel.}
        platformId: {type: string, format: uuid, description: 'The platform that placed the order, if any.'}
        residentId: {type: string, format: uuid, description: 'The resident that the order or parcel belongs to, if registered.'}
        fleetId: {type: string, format: uuid, description: 'The carrier''s fleet, if any.'}
        reference: {type: string, description: The carrier's own reference number.}
        collectors: {type: array, description: Other residents who may collect the contents., items: {type: string, format: uuid}}
        endsAt: {type: string, format: date-time, description: 'Deadline for the next step: deposit, collection or take-back. The keeper is reminded of a take-back.'}
        opensAgainUntil: {type: string, format: date-time, description: 'After an opening, the time until which the same code reopens the door. An emptied cell is `released` after it.'}
        createdAt: {type: string, format: date-time, description: When the hold was created.}
    CellHoldPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CellHold'}, description: The cell holds on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
    CellUse:
      type: string
      description: >-
        The purpose of opening the cell. `drop`: deposit the contents. `collect`: collect them. `take_back`: remove
        uncollected contents.
      enum: [drop, collect, take_back]
    CellCode:
      type: object
      required: [code, use, cell, validUntil]
      properties:
        code: {type: string, description: The code that opens the cell.}
        use: {$ref: '#/components/schemas/CellUse'}
        cell: {type: string, description: The label on the cell's door.}
        validUntil: {type: string, format: date-time, description: When the code stops working.}
        offlineCode: {type: string, description: The offline code stored in the lock.}
    CellOpeningWish:
      type: object
      additionalProperties: false
      properties:
        byOfflineCode: {type: boolean, default: false, description: 'Reports that the cell was opened with its offline code. Default: false.'}
    CellOpening:
      type: object
      required: [holdId, cell, use]
      properties:
        holdId: {type: string, format: uuid, description: The ID of the cell hold.}
        cell: {type: string, description: The label on the cell's door.}
        use: {$ref: '#/components/schemas/CellUse'}
    UnderWay:
      type: object
      required: [what, id]
      properties:
        what: {type: string, enum: [booking, cell_hold, cash_refund], description: 'Kind of activity. `cash_refund` is a booking for which the facility has to pay cash back.'}
        id: {type: string, format: uuid, description: The ID of the booking or cell hold.}
        until: {type: string, format: date-time, description: Expected end time. Absent for `cash_refund`.}
    UnderWayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/UnderWay'}, description: The resident's activities in progress.}
        upcoming: {type: array, items: {$ref: '#/components/schemas/UpcomingBooking'}, description: 'The bookings that an erasure would cancel, earliest first.'}
    UpcomingBooking:
      type: object
      description: A booking that has not started, with the terms of cancelling it now.
      required: [bookingId, name, start, refund, kept]
      properties:
        bookingId: {type: string, format: uuid, description: The ID of the booking.}
        name: {type: string, description: The names of the booked resources.}
        secondName: {type: string, description: Their names in a second language.}
        start: {type: string, format: date-time, description: The start of the booking.}
        refund: {$ref: '#/components/schemas/Price', description: 'The amount that is returned, including the deposit.'}
        kept: {$ref: '#/components/schemas/Price', description: The part of the fee that the facility keeps.}
    BorrowerDetails:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*[^\x00-\x20][^\x00-\x1F]*$', description: The name that the person gave.}
        phone: {type: string, minLength: 1, maxLength: 40, pattern: '^[^\x00-\x1F]*$', description: 'The phone number as typed. Default: none.'}
        number: {type: string, minLength: 1, maxLength: 64, pattern: '^[^\x00-\x1F]*[^\x00-\x20][^\x00-\x1F]*$', description: 'The member number, unique in the facility whatever its case. Default: none.'}
    Borrower:
      type: object
      required: [residentId, name, groups, linked, loans, overdue, upcoming, createdAt]
      properties:
        residentId: {type: string, format: uuid, description: 'The ID in bookings and groups. Once the record is linked, it is that of the account.'}
        name: {type: string, description: The name that the person gave.}
        phone: {type: string, description: 'The typed phone number in E.164, which is not verified.'}
        number: {type: string, description: The member number.}
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}, description: The groups that the borrower belongs to.}
        linked: {type: boolean, description: Whether a resident has linked the record to their account.}
        loans: {type: integer, format: int32, description: 'Number of bookings in use, including the overdue ones.'}
        overdue: {type: integer, format: int32, description: Number of overdue loans.}
        upcoming: {type: integer, format: int32, description: Number of bookings that have not started.}
        createdAt: {type: string, format: date-time, description: When the record was created.}
    BorrowerPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Borrower'}, description: The borrowers on this page.}
        nextCursor: {type: string, description: Absent on the last page.}
        groups: {type: array, items: {type: string}, description: 'All groups in which the facility has borrowers or members. Only on the first page of a list without `q`.'}
    BorrowerLink:
      type: object
      required: [facilityId, facilityName]
      properties:
        facilityId: {type: string, format: uuid, description: The ID of the facility.}
        facilityName: {type: string, description: The name of the facility.}
        facilitySecondName: {type: string, description: The facility's name in a second language.}
    BorrowerLinkList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/BorrowerLink'}, description: The facilities.}
    BorrowerLinkClaim:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name that the resident gave at the desk.}
    BorrowerLinkBooking:
      type: object
      required: [name, start, end, state]
      properties:
        name: {type: string, description: The names of the booked resources.}
        secondName: {type: string, description: Their names in a second language.}
        start: {type: string, format: date-time, description: The start of the booking.}
        end: {type: string, format: date-time, description: The end of the booking.}
        state: {$ref: '#/components/schemas/BookingState'}
    BorrowerLinkPreview:
      type: object
      required: [groups, bookings, pastBookings, noShows]
      properties:
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}, description: The groups of the record.}
        bookings: {type: array, items: {$ref: '#/components/schemas/BorrowerLinkBooking'}, description: 'The bookings that have not ended, earliest end first.'}
        pastBookings: {type: integer, format: int32, description: Number of bookings that have ended.}
        noShows: {type: integer, format: int32, description: 'Number of no-shows among them, which then count for the account.'}
    DeskLoanUnit:
      type: object
      additionalProperties: false
      required: [unitId]
      properties:
        unitId: {type: string, format: uuid, description: The ID of the unit.}
        end: {type: string, format: date-time, description: 'When this unit is due. Default: as `dueOn` says.'}
    NewDeskLoan:
      type: object
      additionalProperties: false
      required: [units]
      properties:
        units: {type: array, minItems: 1, maxItems: 50, items: {$ref: '#/components/schemas/DeskLoanUnit'}, description: The units that go out.}
        residentId: {type: string, format: uuid, description: One of the facility's borrowers. Any other resident is refused.}
        borrower: {$ref: '#/components/schemas/BorrowerDetails', description: 'A new borrower, instead of `residentId`.'}
        startedOn: {type: string, format: date, description: 'The day on which an earlier loan began, at the latest today. Default: the loan begins now.'}
        dueOn: {type: string, format: date, description: 'The due day; the loan ends at its closing time. Default: after each tool''s `loanDays`, or else at the last closing time within its `maxMinutes`.'}
        costsAtMost: {$ref: '#/components/schemas/Price', description: 'The cash that the borrower pays at most, for fees and deposits. Default: nothing.'}
        free: {type: boolean, description: 'Whether the keeper waives fees and deposits. Default: false.'}
        newBorrower: {type: boolean, description: 'With `borrower`: adds the record although a similar one exists. Default: false.'}
        besidesReservation: {type: boolean, description: 'Lends the units in addition to the borrower''s own reservation of the same tool. Default: false.'}
    DeskLoans:
      type: object
      required: [borrower, bookings]
      properties:
        borrower: {$ref: '#/components/schemas/Borrower', description: The borrower who has the units.}
        bookings: {type: array, items: {$ref: '#/components/schemas/Booking'}, description: 'One booking for each unit, in the order of the request.'}
    DeskLoanUnitPreview:
      type: object
      required: [unitId, warnings]
      properties:
        unitId: {type: string, format: uuid, description: The ID of the unit.}
        end: {type: string, format: date-time, description: When it would be due. Absent if the unit or the dates are refused.}
        warnings: {type: array, items: {type: string}, description: 'What would refuse a resident''s own booking: `closed`, `blacked_out`, `too_long`, `group_required` or the code of a fair-use rule. `delays_booking`: an earlier loan keeps the unit from another booking.'}
        refusal: {type: string, description: The problem code with which `lendAtDesk` would refuse this unit.}
        latestEnd: {type: string, format: date-time, description: 'With `unit_needed`: the latest possible due time, if there is one.'}
        reservation: {$ref: '#/components/schemas/Booking', description: 'With `reserved_already`: the booking to hand out instead.'}
    DeskLoanPreview:
      type: object
      required: [units, fee, deposit]
      properties:
        units: {type: array, items: {$ref: '#/components/schemas/DeskLoanUnitPreview'}, description: The units in the order of the request.}
        fee: {$ref: '#/components/schemas/Price', description: The fees of the units that are not refused.}
        deposit: {$ref: '#/components/schemas/Price', description: Their deposits.}
    LoanDay:
      type: object
      required: [day, start, end, free, fee, deposit]
      properties:
        day: {type: string, format: date, description: The day in the facility's time zone.}
        start: {type: string, format: date-time, description: From when the tool can be collected.}
        end: {type: string, format: date-time, description: When it is due.}
        free: {type: boolean, description: Whether enough units are free for the whole loan.}
        fee: {$ref: '#/components/schemas/Price', description: The fee of the loan.}
        deposit: {$ref: '#/components/schemas/Price', description: Its deposit.}
    LoanDayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/LoanDay'}, description: 'The days, earliest first.'}
    NewLoan:
      type: object
      additionalProperties: false
      required: [day]
      properties:
        day: {type: string, format: date, description: 'The day on which the resident collects the tool, in the facility''s time zone.'}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Number of units. Default: 1.'}
        residentId: {type: string, format: uuid, description: The resident that the loan is for. Required for a keeper or an agent.}
        residentName: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: The name by which the keeper can address the resident.}
        consent: {$ref: '#/components/schemas/Consent', description: The resident's consent to a booking made on their behalf.}
    RenewalTerms:
      type: object
      required: [fee, renewalsLeft]
      properties:
        end: {type: string, format: date-time, description: The due time after a renewal. Absent with `not_renewable`.}
        fee: {$ref: '#/components/schemas/Price', description: The price of the added days.}
        renewalsLeft: {type: integer, format: int32, description: How often the resident may still renew.}
        refusal: {type: string, description: 'The problem code with which `renewLoan` would refuse the caller: `not_renewable`, `renewals_used`, `renewal_overdue` or `unit_needed`.'}
    Renewal:
      type: object
      additionalProperties: false
      required: [end]
      properties:
        end: {type: string, format: date-time, description: The new due time from `getRenewalTerms`.}
        payment: {$ref: '#/components/schemas/Payment', description: How the added days are paid. Required if they have a price.}
        costsAtMost: {$ref: '#/components/schemas/Price', description: 'The highest price that the caller accepts. Default: 0.'}
        free: {type: boolean, description: 'Whether staff waive the price. Ignored for other callers. Default: false.'}
    LoanDefaults:
      type: object
      additionalProperties: false
      required: [loanDays]
      properties:
        loanDays: {type: integer, format: int32, minimum: 0, maximum: 180, description: 'The `loanDays` of new tools, or 0 for none.'}
        renewals: {type: integer, format: int32, minimum: 0, maximum: 20, description: 'Their `renewals`. Default: 0.'}
        forAllTools: {type: boolean, description: 'In an edit: whether the facility''s present tools get these values too. Their bookings keep their times. It is not stored. Default: false.'}
    HandOut:
      type: object
      additionalProperties: false
      properties:
        happenedAt: {type: string, format: date-time, description: 'Time of the action, if it is reported later: at most 24 hours ago, and not before the previous step. Default: now.'}
        units: {type: array, maxItems: 100, description: Units that are handed out instead of the planned ones., items: {type: string, format: uuid}}
        onlyNamed: {type: boolean, description: 'Whether only the named `units` are handed out, even if more are booked and free. Default: false.'}
        cashReceived: {type: boolean, description: 'For a no-show: the keeper has received the deposit in cash, and the fee too if it was never paid. Default: false.'}
        code: {type: string, minLength: 1, maxLength: 12, pattern: '^[0-9]+$', description: 'For a visit with `needsCode`: the arrival code that the resident shows.'}
    ReturnedUnit:
      type: object
      additionalProperties: false
      required: [unitId, condition]
      properties:
        unitId: {type: string, format: uuid, description: The ID of the unit.}
        condition: {$ref: '#/components/schemas/Condition', description: The condition in which the unit was returned.}
        missingParts: {type: array, maxItems: 40, items: {type: string, minLength: 1, maxLength: 100}, description: 'Names of the parts that are missing. Default: none.'}
        note: {type: string, minLength: 1, maxLength: 500, description: The keeper's note on the return.}
        lost: {type: boolean, description: 'Whether the unit will not come back. It is then retired, and its loan ends. Default: false.'}
    TakeBack:
      type: object
      additionalProperties: false
      required: [units]
      properties:
        happenedAt: {type: string, format: date-time, description: 'Time of the action, if it is reported later: at most 24 hours ago, and not before the previous step. Default: now.'}
        units: {type: array, maxItems: 100, description: The returned units. Empty for rooms., items: {$ref: '#/components/schemas/ReturnedUnit'}}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    MoveTerms:
      type: object
      description: What another time costs.
      required: [fee, extra, toPay, refund, kept, nonRefundable]
      properties:
        fee: {$ref: '#/components/schemas/Price', description: 'The fee after the change, including `extra` and `kept`.'}
        extra: {$ref: '#/components/schemas/Price', description: 'The price of the added time; send it as `costsAtMost`. A keeper who sends no `payment` gives that time for free.'}
        toPay: {$ref: '#/components/schemas/Price', description: 'The part of `extra` that needs a `payment`. Zero if the booking is not paid yet, or if enough is already held.'}
        refund: {$ref: '#/components/schemas/Price', description: The amount by which the fee falls. It is released by the time the booking ends.}
        kept: {$ref: '#/components/schemas/Price', description: 'The part of the price of the removed time that the refund terms keep; send it as `keptAtMost`.'}
        nonRefundable: {$ref: '#/components/schemas/Price', description: The part of the fee that is kept if the resident cancels at any time after this change.}

    LedgerParty: {$ref: 'common.yaml#/components/schemas/LedgerParty'}
    LedgerAccount: {$ref: 'common.yaml#/components/schemas/LedgerAccount'}
    LedgerAccountPage: {$ref: 'common.yaml#/components/schemas/LedgerAccountPage'}
    LedgerStatement: {$ref: 'common.yaml#/components/schemas/LedgerStatement'}
    LedgerSums: {$ref: 'common.yaml#/components/schemas/LedgerSums'}
    LedgerDay: {$ref: 'common.yaml#/components/schemas/LedgerDay'}
    LedgerLine: {$ref: 'common.yaml#/components/schemas/LedgerLine'}
    LedgerTransferKind: {$ref: 'common.yaml#/components/schemas/LedgerTransferKind'}
    NewLedgerTransfer: {$ref: 'common.yaml#/components/schemas/NewLedgerTransfer'}
    LedgerAmount: {$ref: 'common.yaml#/components/schemas/LedgerAmount'}
    TransferReversal: {$ref: 'common.yaml#/components/schemas/TransferReversal'}
    LedgerTransfer: {$ref: 'common.yaml#/components/schemas/LedgerTransfer'}
    FacilityCashRefund:
      type: object
      description: "Cash that a facility owes a resident."
      required: [refundId, bookingId, amount, dueAt]
      properties:
        refundId: {type: string, format: uuid, description: "The ID."}
        bookingId: {type: string, format: uuid, description: "The booking for which the cash was taken."}
        amount: {$ref: '#/components/schemas/Money', description: "The amount to pay back."}
        dueAt: {type: string, format: date-time, description: "When it became due."}
        paidAt: {type: string, format: date-time, description: "When its payment was recorded. Absent until then."}

    FacilityCashRefundPage:
      type: object
      description: "A page of results."
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/FacilityCashRefund'}, description: "The results on this page."}
        nextCursor: {type: string, description: "The cursor of the next page. Absent on the last page."}

    LedgerTransferPage: {$ref: 'common.yaml#/components/schemas/LedgerTransferPage'}
    CheckoutWay: {$ref: 'common.yaml#/components/schemas/CheckoutWay'}
    CheckoutRequest: {$ref: 'common.yaml#/components/schemas/CheckoutRequest'}
    CheckoutAction: {$ref: 'common.yaml#/components/schemas/CheckoutAction'}
    CheckoutRefund: {$ref: 'common.yaml#/components/schemas/CheckoutRefund'}
    Checkout: {$ref: 'common.yaml#/components/schemas/Checkout'}
    FeeTax: {$ref: 'common.yaml#/components/schemas/FeeTax'}
    CheckoutList: {$ref: 'common.yaml#/components/schemas/CheckoutList'}
    TaxLine: {$ref: 'common.yaml#/components/schemas/TaxLine'}
    TableReading: {$ref: 'common.yaml#/components/schemas/TableReading'}
    TableColumn: {$ref: 'common.yaml#/components/schemas/TableColumn'}
    TableSampleRow: {$ref: 'common.yaml#/components/schemas/TableSampleRow'}
    TableSkippedRow: {$ref: 'common.yaml#/components/schemas/TableSkippedRow'}
    Money: {$ref: 'common.yaml#/components/schemas/Money'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
