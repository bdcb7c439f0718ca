openapi: 3.1.0
info:
  title: Yike booking-service
  version: 1.0.0
  summary: What a neighbourhood shares - rooms and tools, when they are free, who has them when.
  description: |
    A facility has opening hours, special days and a keeper; its resources are rooms, which may have parts, and items, of
    which there are several units alike. A booking is of one or more resources of one facility for one time: all of them
    or none. No two bookings ever have the same room or unit at the same time; booking a room books its parts, and the
    reverse. A booking of items is for one of the units; which one may change until it is handed out.

    A booking is `held` for ten minutes, and ends unless it is `confirmed`. Where the resource asks for its keeper's
    approval, it is `requested` instead, and `confirmed` when the keeper approves; refused, or not decided in time, it is
    `refused`. Another time for it has to be approved again. It is `in_use` from the first opening of the
    door or the hand-out of its items, and `completed` when its time is over or all is back. Not begun in time it is a
    `no_show`, and not brought back in time `overdue`.

    All rules are of the facility's time zone; all times in requests and answers are instants. Lengths are counted on its clock:
    two days are two days, and Monday from nine to five is eight hours, also when the clocks change.

    Whoever comes too late for a time gets 409 `taken`, and the next times that are free as entries of `fields` with the
    code `next_free`: `message` is an interval of ISO 8601, `2026-11-26T12:00:00Z/2026-11-26T13:30:00Z`.

    Nothing new is taken for a resident who was forgotten, whoever asks: 403 `resident_forgotten`.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - name: Facilities
    description: Houses, rooms and items, kept by their keepers.
  - name: Units
    description: The single ones of like items.
  - name: Availability
    description: When something is free.
  - name: Bookings
    description: Who has what, when.
  - name: Series
    description: The same time again and again.
  - name: Waiting
    description: In line for a time that somebody else has.
  - name: Medicines
    description: What is given out over the counter, lot by lot.
  - name: Cells
    description: Locker cells that are held for bags and parcels.
  - name: Feeds
    description: Calendars, availability and tables for other programs.
  - name: Money
    description: Fees, deposits and damage.
  - name: Access
    description: Codes, doors and hand-over.
  - name: Residents
    description: What is here of a resident, for other services.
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
            Location: {description: Where it can be read., schema: {type: string}}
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
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      description: >-
        Bookings that were made under former hours stay.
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
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/FacilityRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/members/{residentId}:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
      - {$ref: '#/components/parameters/ResidentId'}
    put:
      tags: [Facilities]
      operationId: setMember
      summary: Say which groups a resident belongs to
      description: >-
        A resource may be for groups only. Without groups, the resident belongs to none.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/MemberEdit'}
            example: {groups: [elderly]}
      responses:
        '200':
          description: Set.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Member'}
              example: {residentId: 01937f40-0000-7000-8000-0000000000d1, groups: [elderly]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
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
      summary: Create a room or a kind of items
      description: >-
        A room with a `parentId` is a part of that room. A room that has bookings ahead cannot be divided.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewResource'}
            example: {kind: room, name: Kitchen, features: [step_free, oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: []}
      responses:
        '201':
          description: Created.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List a facility's resources
      description: >-
        All of them, by name.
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
  /v1/facilities/{facilityId}/cells:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Cells]
      operationId: createCell
      summary: Put up a locker cell
      description: >-
        A facility with cells is a locker. What stands on the door is the cell's alone in the facility.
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
          description: Done.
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
      summary: List locker cells
      description: >-
        By what stands on their doors, and whether they are free. Who has one is not said.
      responses:
        '200':
          description: Done.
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
      summary: Change a locker cell
      description: >-
        Its size and what stands on its door stay. A cell that is retired is held by nobody any more; what is in it is still collected.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellEdit'}
            example: {lockId: bank-3-door-7, offlineCode: '11725540', retired: false}
      responses:
        '200':
          description: Done.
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
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/facilities/{facilityId}/cell-openings:
    parameters:
      - {$ref: '#/components/parameters/FacilityId'}
    post:
      tags: [Cells]
      operationId: openCellByCode
      summary: Open a cell with a code
      description: >-
        What the keypad of the locker asks. A door may fall shut before anything is moved: for five minutes the same code opens it again, then the code is dead. What was taken out keeps its cell until then.
        After five wrong codes at one locker within a quarter of an hour, other codes are 409 `door_locked` until the quarter is over. Whose it is gets in all the same: by naming the `cell`, which wrong codes for other cells do not lock, or with a code that was read in the last two hours.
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
          description: Done.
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
      description: >-
        For a carrier, which is a fleet here. The carrier has a code to put it in; from then on the resident has one to collect it, and so has whoever they name. Not collected in time, it is the carrier's again, with a code to take it back.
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
          description: Done.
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
      summary: Hold a cell for a parcel to send
      description: >-
        For a resident, three at a time. They have a code to put it in; from then on the carrier whom they name has one to collect it. Not collected in time, it is theirs again, with a code to take it back.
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
          description: Done.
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
      summary: List holds of cells
      description: >-
        Newest first: the caller's own, those they may collect, those of the lockers they keep, or those of residents who let an agent act for them.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - name: state
          in: query
          required: false
          description: Only those in this state.
          schema: {$ref: '#/components/schemas/CellHoldState'}
        - name: orderId
          in: query
          required: false
          description: Only those for this order.
          schema: {type: string, format: uuid}
        - {name: residentId, in: query, required: false, description: 'Only what this resident may collect or sends. An agent names whom it acts for.', schema: {type: string, format: uuid}}
      responses:
        '200':
          description: Done.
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
      summary: Read the hold of a cell
      description: >-
        As it stands.
      responses:
        '200':
          description: Done.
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
      summary: Read the code of a cell
      description: >-
        The one that is alive now, for whom it is for: to put something in, to collect it, or to take back what was not collected. A platform or an agent reads it as long as the resident lets them act for them. Each is dead five minutes after its first use. `offlineCode` is what the lock knows by itself, for when its provider cannot be reached.
      responses:
        '200':
          description: Done.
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
      summary: Open a cell from afar
      description: >-
        By whoever may read its code, with the same effect as entering it, also again within five minutes. A lock whose provider cannot be reached is 503 `lock_unreachable`: open it with what it knows by itself, and say so with `byOfflineCode`.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CellOpeningWish'}
            example: {byOfflineCode: false}
      responses:
        '200':
          description: Done.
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
      summary: Give a cell up, or say that it is empty
      description: >-
        The carrier, before anything was put in; whoever took it out, so that the next has the cell before the five minutes are over in which the door opens again.
      responses:
        '200':
          description: Done.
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
      summary: Let somebody collect for you
      description: >-
        They read the code, and open the cell, as you do.
      responses:
        '200':
          description: Done.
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
      summary: Let somebody collect for you no more
      description: >-
        The code that they may have read is dead; there is another one.
      responses:
        '200':
          description: Done.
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
      summary: Put a medicine on the list
      description: >-
        Only what needs no prescription.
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
          description: Done.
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
      summary: List medicines
      description: >-
        By name, with how much of each there is that is neither expired nor recalled.
      responses:
        '200':
          description: Done.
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
      summary: Get a code for the medicine box
      description: >-
        A resident enters it at the box, or says it to the keeper, who then know for whom it is. It is good for ten minutes and one use; one before is dead.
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
      summary: Get a code for the medicine box for somebody else
      description: >-
        Role `agent`, for a resident who lets it act for them: to be told to the resident, who enters it at the box. One before is dead.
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
      summary: List what you were given, newest first
      description: >-
        Of a resident, at this facility.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      description: >-
        Retired, it is not given out any more.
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
          description: Done.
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
      summary: Put a lot into the box
      description: >-
        From the day of its expiry on, nothing of it goes out.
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
          description: Done.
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
      summary: List lots
      description: >-
        What expires first, first.
      responses:
        '200':
          description: Done.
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
      description: >-
        Nothing of it goes out from then on. Recalled already, the answer is the same again.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LotRecall'}
            example: {reason: Recalled by the maker}
      responses:
        '200':
          description: Done.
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
      summary: Give out from the box
      description: >-
        What the box asks. The resident enters a code of theirs (`POST /v1/facilities/{facilityId}/medicine-codes`), or the box knows who stands before it. What expires first goes first; as many pieces as asked for, or none.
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
          description: Done.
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
      summary: Give out
      description: >-
        By the keeper's hand. What expires first goes first; as many pieces as asked for, or none.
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
          description: Done.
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
      summary: List what was given out, newest first
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: Done.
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
  /v1/booking-services:
    get:
      tags: [Availability]
      operationId: getBookingServices
      summary: Get the kinds of shared things that the city offers
      description: Lets a client hide what the city has not set up. Retired facilities and retired things do not count.
      responses:
        '200':
          description: The kinds on offer.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/BookingServices'}
              example: {rooms: true, tools: true, medicine: false, lockers: false}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources:
    get:
      tags: [Availability]
      operationId: searchResources
      summary: Find what is shared
      description: >-
        By place, nearest first, or without one by name; by kind, by features (all of them), and by when it is free: with `from` and `until`, only what can be booked for so many minutes beginning in that span. "Free near me in the next hour" is a place, now and an hour from now. Looks at the 200 nearest that match.
      parameters:
        - {name: lat, in: query, required: false, description: 'With `lng`.', schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
        - {name: lng, in: query, required: false, description: 'With `lat`.', schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
        - {name: datum, in: query, required: false, description: Of `lat` and `lng`., schema: {$ref: '#/components/schemas/Datum'}}
        - {name: withinMetres, in: query, required: false, description: Of the place., schema: {type: integer, format: int32, minimum: 1, maximum: 50000, default: 2000}}
        - {name: kind, in: query, required: false, schema: {$ref: '#/components/schemas/ResourceKind'}}
        - {name: feature, in: query, required: false, description: 'May stand there several times.', schema: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Feature'}}}
        - {name: from, in: query, required: false, description: 'With `until`.', schema: {type: string, format: date-time}, example: '2026-11-26T10:00:00Z'}
        - {name: until, in: query, required: false, description: 'With `from`; at most 14 days later.', schema: {type: string, format: date-time}, example: '2026-11-26T11:00:00Z'}
        - {name: minutes, in: query, required: false, description: 'For how long; else the shortest that it may be booked for.', schema: {type: integer, format: int32, minimum: 5, maximum: 43200}}
        - {name: quantity, in: query, required: false, description: Of items; how many at once., schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1}}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: What matches.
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
      description: >-
        Retired, it is not booked any more; bookings that were made stay.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ResourceEdit'}
            example: {name: Kitchen, features: [oven], photos: [], rules: {stepMinutes: 30, minMinutes: 30, maxMinutes: 240, leadMinutes: 0, horizonDays: 60, bufferBeforeMinutes: 0, bufferAfterMinutes: 15, noShowMinutes: 30, capacity: 12, groups: []}, blackouts: [{start: '2026-12-24T00:00:00Z', end: '2026-12-27T00:00:00Z'}], retired: false}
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
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/RulesRefused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/resources/{resourceId}/units:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    post:
      tags: [Units]
      operationId: addUnit
      summary: Add a unit to items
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
            Location: {description: Where it can be read., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Unit'}
              example: {unitId: 01937f40-0000-7000-8000-0000000000b1, resourceId: 01937f40-0000-7000-8000-0000000000a1, code: DRILL-07, condition: good, retired: false}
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
      description: >-
        Its bookings move to other units when it is retired; if there is no way to seat them all, it is refused.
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
              example: {unitId: 01937f40-0000-7000-8000-0000000000b1, resourceId: 01937f40-0000-7000-8000-0000000000a1, code: DRILL-07, condition: good, retired: false}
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
      summary: Say when a resource is free
      description: >-
        Spans in which it can be booked by its rules, at most 100 days at once: a booking begins on a step of the rules and ends in the same span. What may be kept overnight is free across closed hours too, and its bookings begin and end while the facility is open. Buffers are accounted for.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-26T00:00:00Z'}
        - {name: until, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-27T00:00:00Z'}
        - {name: quantity, in: query, required: false, description: Of items; how many at once., schema: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1}}
      responses:
        '200':
          description: Free spans, earliest first.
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
      summary: Make a link to a calendar
      description: >-
        A resident's of their bookings, or a keeper's of a resource. Whoever has the link can read the calendar until it is revoked; what opens it stands in no table.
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
          description: Made.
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
      summary: List links to calendars, newest first
      description: >-
        A resident's own, and those of resources at a keeper's facilities, without what opens them.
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
      - {name: calendarId, in: path, required: true, schema: {type: string, format: uuid}, example: 01937f40-0000-7000-8000-0000000000ec}
    post:
      tags: [Feeds]
      operationId: revokeCalendar
      summary: Revoke a link to a calendar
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
      - {name: token, in: path, required: true, schema: {type: string, minLength: 10, maxLength: 200, pattern: '^[A-Za-z0-9._-]+$'}, example: 01937f4000007000.q0b3}
    get:
      tags: [Feeds]
      operationId: getCalendarFeed
      summary: Read a calendar
      description: >-
        iCalendar (RFC 5545) of what is booked from a month ago on; the link is the permission, no other token is needed. A resource's calendar names nobody. A wrong or revoked link is answered as if there were no calendar.
        Whoever sends the last `ETag` as `If-None-Match` gets the calendar only if something changed.
      security: []
      responses:
        '200':
          description: The calendar.
          headers:
            ETag: {description: Changes with the calendar., schema: {type: string}}
          content:
            text/calendar:
              schema: {type: string}
        '304':
          description: Nothing has changed.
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
      summary: When everything at a facility is free
      description: >-
        The free spans of the next 7 days, for whoever collects them: one call a minute for a whole house instead of one for each thing in it.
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
      description: >-
        Those whose time touches the span, at most 400 days, earliest first, for a spreadsheet: RFC 4180 in UTF-8 with a byte order mark, and times of the facility's clock. What would be taken for a formula is quoted.
      parameters:
        - {name: from, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-11-01T00:00:00Z'}
        - {name: until, in: query, required: true, schema: {type: string, format: date-time}, example: '2026-12-01T00:00:00Z'}
      responses:
        '200':
          description: The table.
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
      summary: Book
      description: >-
        All lines or none, held for ten minutes. A resident books for themselves; a keeper or an agent names the resident and how they consented. An agent whom the resident lets act for them, by a mandate of identity-service, need not say how. Whoever booked as an agent reads, confirms, changes and cancels that booking; with a mandate, all that the resident has booked, and reads the access codes, to tell the resident.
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
            Location: {description: Where it can be read., schema: {type: string}}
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
      description: >-
        A resident's own, those at a keeper's facilities, those of residents who let an agent act for them, or all for an operator. A keeper's day is what is between two midnights; `residentName` and `deskCode` say who stands at the desk.
      parameters:
        - {name: state, in: query, required: false, description: Only in this state., schema: {$ref: '#/components/schemas/BookingState'}}
        - {name: facilityId, in: query, required: false, description: Only at this facility., schema: {type: string, format: uuid}}
        - {name: from, in: query, required: false, description: Only what ends later., schema: {type: string, format: date-time}}
        - {name: until, in: query, required: false, description: Only what begins before., schema: {type: string, format: date-time}}
        - {name: residentId, in: query, required: false, description: 'Only of this resident. An agent names whom it acts for; without it, all for whom it has acted here.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      description: >-
        In one step: the present time is kept unless the new one is got. Where the keeper approves of the new one, the booking is `requested` and keeps its `presentTime`, too: that is what it has again if they refuse, or do not decide before it begins. The access code becomes another. What would be kept of the fee if the resident cancelled now is kept also if they cancel later. Of a booking that has begun the end can change: earlier for the same price, or later if nobody comes after and no keeper approves of the time. What costs more needs a `payment`; the end moves when its money is held, which takes a moment.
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
      description: >-
        What costs something needs a payment: its fee and deposit are held, which takes a moment; until then the booking stays `held`, with `payments` under way. If the payment is refused, another one may be tried as long as the hold lasts. Confirmed or requested already, the answer is the same again. A keeper who confirms approves, and only they take cash; once another time for the booking has been refused, there is nothing to approve until it is asked for anew (`booking_not_requested`).

        In a city without a payment provider, `payAtCounter` confirms the booking unpaid, and `dueAtCounter` of the booking is its fee plus its deposit. The keeper records the cash by confirming again with the method `cash`. Until then the booking has no access code, cannot be handed out, and is cancelled free of charge.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Confirmation'}
            example: {payment: {method: provider, token: tok_7f3a}}
      responses:
        '200':
          description: Done.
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
  /v1/bookings/{bookingId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Bookings]
      operationId: cancelBooking
      summary: Cancel a booking
      description: >-
        What was booked is free at once, and the access code dead. Of a room that is in use, what is left of its time is free, and the booking `completed` at its full price. What goes back of a fee can be read before; whoever names what they were shown is not surprised. Cancelled already, the answer is the same again.
      requestBody:
        required: false
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Cancellation'}
            example: {keptAtMost: {amount: 1000, currency: CNY}}
      responses:
        '200':
          description: Done.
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
      description: >-
        Of something that is had with its keeper's approval. Approved already, the answer is the same again.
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
      description: >-
        That waits for its keeper's approval. What was asked for is free at once; the resident reads the reason. Of a booking that was to have another time, only that is refused: it is `confirmed` at the one that it had, and `notMoved` says why. Refused already, the answer is the same again.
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
      summary: Say what goes back on cancelling
      description: >-
        Of the fee, if the caller cancelled now. A keeper who cancels keeps nothing.
      responses:
        '200':
          description: The terms now.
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
      summary: Let a deposit go, or keep a part of it
      description: >-
        Of a booking that is over, or overdue; once. A part is kept for a damage that was reported. Three days after the booking, what is still held is let go.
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
      summary: Report what is broken or missing
      description: >-
        By whoever had it, or the keeper.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewDamage'}
            example: {unitId: 01937f40-0000-7000-8000-0000000000b1, description: The chuck is bent, photo: damages/7f3a.jpg}
      responses:
        '201':
          description: Reported.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Damage'}
              example: {damageId: 01937f40-0000-7000-8000-0000000000e7, bookingId: 01937f40-0000-7000-8000-0000000000c1, unitId: 01937f40-0000-7000-8000-0000000000b1, description: The chuck is bent, photo: damages/7f3a.jpg, reportedAt: '2026-11-26T11:40:00Z'}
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
      summary: List what was reported of a booking, oldest first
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
  /v1/booking-series:
    post:
      tags: [Series]
      operationId: createSeries
      summary: Book again and again
      description: >-
        The first time, and those that follow by a rule of RFC 5545 (`FREQ` of `DAILY`, `WEEKLY` or `MONTHLY`, `INTERVAL`, `COUNT` or `UNTIL`, and `BYDAY` with `WEEKLY`), by the clock on the wall, 100 at most. Each is judged by itself: what can be had is confirmed (what costs something is held, to be confirmed one by one with its payment), what cannot is named with its code. If nothing can be had, the answer is that of the first.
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
          description: Booked, all or some of them.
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
      description: >-
        The times that were booked, earliest first, each with its state now.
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
  /v1/booking-series/{seriesId}/cancel:
    parameters:
      - {$ref: '#/components/parameters/SeriesId'}
    post:
      tags: [Series]
      operationId: cancelSeries
      summary: Cancel what is left of a series
      description: >-
        All its times that have neither begun nor ended, in one step; the others stay as they are. What is kept of their fees can be read before; whoever names what they were shown is not surprised. Cancelled already, the answer is the same again.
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
      summary: Say what goes back on cancelling a series
      description: >-
        Of the fees of all its times that have neither begun nor ended, if the caller cancelled now. A keeper who cancels keeps nothing.
      responses:
        '200':
          description: The terms now.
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
      summary: Wait for a time
      description: >-
        When the time becomes free, it is held for whoever has waited longest: a booking in state `held`, to be confirmed within half an hour; then the next is asked. A time that is free is offered at once. Nobody waits for what they could never be offered. An agent names the resident who lets it act for them, and confirms for them what became free.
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
          description: In line, or offered already.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: List what a resident waits for, newest first
      parameters:
        - {name: residentId, in: query, required: false, description: 'Whose; needed of an agent, who acts for them.', schema: {type: string, format: uuid}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: A page.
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
      summary: Stop waiting
      description: >-
        By the resident, or an agent whom they let act for them. What has been offered is given back by cancelling the booking.
      responses:
        '200':
          description: Left.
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
      description: >-
        Of a booking that is confirmed or in use. It opens from a quarter of an hour before the time until its end. An agent reads it once the resident has confirmed them, by a mandate of identity-service; that it did is written down.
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
      summary: Open with an access code
      description: >-
        What the lock at the door asks. The first opening begins the booking. After five wrong codes at one door within a quarter of an hour, wrong ones are 409 `door_locked` until the quarter is over; a right one opens.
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
  /v1/resources/{resourceId}/offline-code:
    parameters:
      - {$ref: '#/components/parameters/ResourceId'}
    put:
      tags: [Access]
      operationId: setOfflineCode
      summary: Say which code a lock knows by itself
      description: >-
        For when its provider cannot be reached: shown with the access code of a booking whose own code the lock does not know yet, while that is valid. Change it at the lock after it has been shown.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OfflineCode'}
            example: {code: '90412277'}
      responses:
        '204': {description: Set.}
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
      summary: Open the door from afar
      description: >-
        While the access code is valid, the locks of what is booked are told to open; the first opening begins the booking. A lock whose provider cannot be reached is 503 `lock_unreachable`: use the code.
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
      summary: Hand out
      description: >-
        The keeper gives what was booked; the booking is in use from now. Units may be named that are given instead of those planned. Handed out already, the answer is the same again. What was handed out before it became a `no_show`, and is reported only then, was none: it is in use, costs its fee once, and does not count against the resident; a deposit that was let go is not held again.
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
  /v1/bookings/{bookingId}/take-back:
    parameters:
      - {$ref: '#/components/parameters/BookingId'}
    post:
      tags: [Access]
      operationId: takeBack
      summary: Take back
      description: >-
        Units may come back one by one; with the last the booking is completed. A unit that is damaged is not booked any more until its keeper says so.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/TakeBack'}
            example: {units: [{unitId: 01937f40-0000-7000-8000-0000000000b1, condition: worn, note: Cable frayed}]}
      responses:
        '200':
          description: Taken back.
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
  /v1/residents/{residentId}/under-way:
    parameters:
      - {$ref: '#/components/parameters/ResidentId'}
    get:
      tags: [Residents]
      operationId: listUnderWay
      summary: List what a resident has under way
      description: >-
        Internal, role `service`; the gateway does not route it. Nobody is forgotten before these have ended: what is in use or overdue, and cells of lockers that hold something for them.
      responses:
        '200':
          description: All of it; empty when nothing is.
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
      summary: Read all that is known of a resident
      description: >-
        Internal, role `service`; the gateway does not route it. A section for each kind of thing, for the file that residents get of themselves.
      responses:
        '200':
          description: What is known; empty sections of somebody who has never been here.
          content:
            application/json:
              schema: {type: object, additionalProperties: true}
              example: {bookings: [{facility: House by the canal, what: [Kitchen], start: '2026-11-26T10:00:00Z', end: '2026-11-26T11:30:00Z', state: completed}], series: [], waitingFor: [], groups: [], medicine: [], calendars: [], lockerCells: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  headers:
    ETag:
      description: Version of the representation, for `If-Match`.
      schema: {type: string}
      example: '"7"'
  parameters:
    FacilityId:
      name: facilityId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000f1
    ResourceId:
      name: resourceId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000a1
    UnitId:
      name: unitId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000b1
    BookingId:
      name: bookingId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000c1
    ResidentId:
      name: residentId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000d1
    MedicineId:
      name: medicineId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e8
    LotId:
      name: lotId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e9
    CellId:
      name: cellId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000b7
    HoldId:
      name: holdId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000a9
    SeriesId:
      name: seriesId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000f5
    WaitingId:
      name: waitingId
      in: path
      required: true
      schema: {type: string, format: uuid}
      example: 01937f40-0000-7000-8000-0000000000e1
  responses:
    Stale:
      description: >-
        The representation was edited meanwhile (`stale`); read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            stale:
              value: {type: 'urn:yike:problem:stale', title: "It was edited meanwhile", status: 412, code: stale}
    FacilityRefused:
      description: >-
        `zone_unknown`: no such time zone. `hours_invalid`: an opening begins at 24:00, or a date stands there twice. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            zone_unknown:
              value: {type: 'urn:yike:problem:zone_unknown', title: "There is no such time zone", status: 422, code: zone_unknown, fields: [{field: 'zone', code: zone_unknown}]}
            hours_invalid:
              value: {type: 'urn:yike:problem:hours_invalid', title: "The hours are not possible", status: 422, code: hours_invalid, fields: [{field: 'hours.weekly[0]', code: hours_invalid}]}
    KeyInProgress:
      description: The first call with this key has not ended (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first call with this key has not ended, status: 409, code: idempotency_key_in_progress}
    ResourceConflict:
      description: >-
        `parent_has_bookings`: the room has bookings ahead, so it cannot be divided now. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            parent_has_bookings:
              value: {type: 'urn:yike:problem:parent_has_bookings', title: "The room has bookings ahead", status: 409, code: parent_has_bookings, fields: [{field: 'parentId', code: parent_has_bookings}]}
    ResourceRefused:
      description: >-
        `parent_unknown`: no such room here. `parent_not_a_room`: only rooms have parts, and parts are rooms. `rules_invalid`. `blackout_invalid`. `pricing_invalid`: no price, prices in another currency than the city's, or refunds of which a later one is more. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            parent_unknown:
              value: {type: 'urn:yike:problem:parent_unknown', title: "There is no such room here", status: 422, code: parent_unknown, fields: [{field: 'parentId', code: parent_unknown}]}
            parent_not_a_room:
              value: {type: 'urn:yike:problem:parent_not_a_room', title: "Only rooms have parts", status: 422, code: parent_not_a_room, fields: [{field: 'parentId', code: parent_not_a_room}]}
            rules_invalid:
              value: {type: 'urn:yike:problem:rules_invalid', title: "The rules contradict each other", status: 422, code: rules_invalid, fields: [{field: 'rules.maxMinutes', code: rules_invalid}]}
            blackout_invalid:
              value: {type: 'urn:yike:problem:blackout_invalid', title: "It ends before it begins", status: 422, code: blackout_invalid, fields: [{field: 'blackouts[0].end', code: blackout_invalid}]}
    RulesRefused:
      description: >-
        `rules_invalid`: the longest time is shorter than the shortest, or no multiple of the step. `blackout_invalid`: it ends before it begins. `pricing_invalid`.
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
      description: >-
        `unit_needed`: without it there is no way to seat all bookings. `unit_is_out`: somebody has it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: "Bookings need this unit", status: 409, code: unit_needed, fields: [{field: 'retired', code: unit_needed}]}
            unit_is_out:
              value: {type: 'urn:yike:problem:unit_is_out', title: "Somebody has it", status: 409, code: unit_is_out, fields: [{field: 'retired', code: unit_is_out}]}
    RangeRefused:
      description: >-
        `range_empty`: it ends before it begins. `range_too_large`: more than 100 days, or 14 where it is searched, 400 where it is exported.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            range_empty:
              value: {type: 'urn:yike:problem:range_empty', title: "The span ends before it begins", status: 422, code: range_empty, fields: [{field: 'until', code: range_empty}]}
            range_too_large:
              value: {type: 'urn:yike:problem:range_too_large', title: "The span is too long", status: 422, code: range_too_large, fields: [{field: 'until', code: range_too_large}]}
    Taken:
      description: >-
        `taken`: somebody has it at that time; the next times that are free are among the fields. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            taken:
              value: {type: 'urn:yike:problem:taken', title: "Somebody has it at that time", status: 409, code: taken, fields: [{field: start, code: taken}, {field: start, code: next_free, message: '2026-11-26T12:00:00Z/2026-11-26T13:30:00Z'}]}
    ChangeConflict:
      description: >-
        `taken`: somebody has it at that time; the booking keeps its present time. `not_changeable`: it has ended, or begun and more than its end would change; overdue, its keeper changes that. `price_differs`: it is paid for, and would cost another amount; how much more staying longer costs, in minor units, stands among the fields as `costs_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            taken:
              value: {type: 'urn:yike:problem:taken', title: "Somebody has it at that time", status: 409, code: taken, fields: [{field: start, code: taken}, {field: start, code: next_free, message: '2026-11-26T12:00:00Z/2026-11-26T13:30:00Z'}]}
            not_changeable:
              value: {type: 'urn:yike:problem:not_changeable', title: "It has begun or ended", status: 409, code: not_changeable}
            price_differs:
              value: {type: 'urn:yike:problem:price_differs', title: "It costs more", status: 409, code: price_differs, fields: [{field: payment, code: price_differs}, {field: costsAtMost, code: costs_now, message: '1000'}]}
    TimeRefused:
      description: >-
        `end_before_start`, also of no length. `too_short`, `too_long`, `not_on_a_step`: by the rules of the resource named. `too_soon`: before now, or within the lead time. `too_far_ahead`: beyond the horizon. `closed`: not within the opening hours. `blacked_out`: not at that time. `resource_retired`: not booked any more. `payment_method_not_offered`: there is no provider, or only the keeper takes cash. Fair use: `weekly_limit_reached`, `cooling_down` after bookings to which the resident did not come, `kept_for_a_group` until a while before; an entry of `fields` with the code `lifts_at` says until when, as its `message`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: "It ends before it begins", status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: "It is not booked any more", status: 422, code: resource_retired, fields: [{field: 'lines[0].resourceId', code: resource_retired}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: "Shorter than may be", status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: "Longer than may be", status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: "Not on a step", status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: "Too soon", status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: "Too far ahead", status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: "Closed at that time", status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: "Not to be had at that time", status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            weekly_limit_reached:
              value: {type: 'urn:yike:problem:weekly_limit_reached', title: "As many as may be in that week", status: 422, code: weekly_limit_reached, fields: [{field: start, code: weekly_limit_reached}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            cooling_down:
              value: {type: 'urn:yike:problem:cooling_down', title: "After bookings to which you did not come, you have to wait", status: 422, code: cooling_down, fields: [{field: start, code: cooling_down}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            kept_for_a_group:
              value: {type: 'urn:yike:problem:kept_for_a_group', title: "What is left of that day is kept for others", status: 422, code: kept_for_a_group, fields: [{field: start, code: kept_for_a_group}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            payment_method_not_offered:
              value: {type: 'urn:yike:problem:payment_method_not_offered', title: "Not to be paid like that", status: 422, code: payment_method_not_offered, fields: [{field: 'payment.method', code: payment_method_not_offered}]}
    BookingRefused:
      description: >-
        `end_before_start`, also of no length. `too_short`, `too_long`, `not_on_a_step`: by the rules of the resource named. `too_soon`: before now, or within the lead time. `too_far_ahead`: beyond the horizon. `closed`: not within the opening hours. `blacked_out`: not at that time. `resource_unknown`: no such thing, or of another facility than the first. `resource_twice`: it stands in two lines, or one of them in another. `resource_retired`: not booked any more. `quantity_too_large`: there are not so many. `too_many_people`: more than it holds. `group_required`: for certain residents only. `resident_required`, `resident_not_yours`, `consent_required`: for whom it is. `idempotency_key_reused`. Fair use: `weekly_limit_reached`, `cooling_down` after bookings to which the resident did not come, `kept_for_a_group` until a while before; an entry of `fields` with the code `lifts_at` says until when, as its `message`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: "It ends before it begins", status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: "Shorter than may be", status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: "Longer than may be", status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: "Not on a step", status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: "Too soon", status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: "Too far ahead", status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: "Closed at that time", status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: "Not to be had at that time", status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            weekly_limit_reached:
              value: {type: 'urn:yike:problem:weekly_limit_reached', title: "As many as may be in that week", status: 422, code: weekly_limit_reached, fields: [{field: start, code: weekly_limit_reached}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            cooling_down:
              value: {type: 'urn:yike:problem:cooling_down', title: "After bookings to which you did not come, you have to wait", status: 422, code: cooling_down, fields: [{field: start, code: cooling_down}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            kept_for_a_group:
              value: {type: 'urn:yike:problem:kept_for_a_group', title: "What is left of that day is kept for others", status: 422, code: kept_for_a_group, fields: [{field: start, code: kept_for_a_group}, {field: start, code: lifts_at, message: '2026-11-29T16:00:00Z'}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: "There is no such thing here", status: 422, code: resource_unknown, fields: [{field: 'lines[0].resourceId', code: resource_unknown}]}
            resource_twice:
              value: {type: 'urn:yike:problem:resource_twice', title: "It stands there twice", status: 422, code: resource_twice, fields: [{field: 'lines[1].resourceId', code: resource_twice}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: "It is not booked any more", status: 422, code: resource_retired, fields: [{field: 'lines[0].resourceId', code: resource_retired}]}
            quantity_too_large:
              value: {type: 'urn:yike:problem:quantity_too_large', title: "There are not so many", status: 422, code: quantity_too_large, fields: [{field: 'lines[0].quantity', code: quantity_too_large}]}
            too_many_people:
              value: {type: 'urn:yike:problem:too_many_people', title: "It does not hold so many", status: 422, code: too_many_people, fields: [{field: 'people', code: too_many_people}]}
            group_required:
              value: {type: 'urn:yike:problem:group_required', title: "For certain residents only", status: 422, code: group_required, fields: [{field: 'lines[0].resourceId', code: group_required}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: "It is not clear for whom", status: 422, code: resident_required, fields: [{field: 'residentId', code: resident_required}]}
            resident_not_yours:
              value: {type: 'urn:yike:problem:resident_not_yours', title: "You book for yourself", status: 422, code: resident_not_yours, fields: [{field: 'residentId', code: resident_not_yours}]}
            consent_required:
              value: {type: 'urn:yike:problem:consent_required', title: "The consent is missing", status: 422, code: consent_required, fields: [{field: 'consent', code: consent_required}]}
    WaitingAlready:
      description: >-
        `waiting_already`: for the same time of the same. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            waiting_already:
              value: {type: 'urn:yike:problem:waiting_already', title: "You wait for that already", status: 409, code: waiting_already, fields: [{field: 'resourceId', code: waiting_already}]}
    WaitingRefused:
      description: >-
        `end_before_start`, also of no length. `too_short`, `too_long`, `not_on_a_step`: by the rules of the resource named. `too_soon`: before now, or within the lead time. `too_far_ahead`: beyond the horizon. `closed`: not within the opening hours. `blacked_out`: not at that time. `resource_unknown`: no such thing. `resource_retired`, `quantity_too_large`, `group_required`: they could never have it. `mandate_required`: the resident who is named does not let the caller act for them. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: "The resident has not confirmed you", status: 422, code: mandate_required, fields: [{field: 'residentId', code: mandate_required}]}
            end_before_start:
              value: {type: 'urn:yike:problem:end_before_start', title: "It ends before it begins", status: 422, code: end_before_start, fields: [{field: 'end', code: end_before_start}]}
            too_short:
              value: {type: 'urn:yike:problem:too_short', title: "Shorter than may be", status: 422, code: too_short, fields: [{field: 'end', code: too_short}]}
            too_long:
              value: {type: 'urn:yike:problem:too_long', title: "Longer than may be", status: 422, code: too_long, fields: [{field: 'end', code: too_long}]}
            not_on_a_step:
              value: {type: 'urn:yike:problem:not_on_a_step', title: "Not on a step", status: 422, code: not_on_a_step, fields: [{field: 'start', code: not_on_a_step}]}
            too_soon:
              value: {type: 'urn:yike:problem:too_soon', title: "Too soon", status: 422, code: too_soon, fields: [{field: 'start', code: too_soon}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: "Too far ahead", status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
            closed:
              value: {type: 'urn:yike:problem:closed', title: "Closed at that time", status: 422, code: closed, fields: [{field: 'start', code: closed}]}
            blacked_out:
              value: {type: 'urn:yike:problem:blacked_out', title: "Not to be had at that time", status: 422, code: blacked_out, fields: [{field: 'start', code: blacked_out}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: "There is no such thing here", status: 422, code: resource_unknown, fields: [{field: 'resourceId', code: resource_unknown}]}
            resource_retired:
              value: {type: 'urn:yike:problem:resource_retired', title: "It is not booked any more", status: 422, code: resource_retired, fields: [{field: 'resourceId', code: resource_retired}]}
            quantity_too_large:
              value: {type: 'urn:yike:problem:quantity_too_large', title: "There are not so many", status: 422, code: quantity_too_large, fields: [{field: 'quantity', code: quantity_too_large}]}
            group_required:
              value: {type: 'urn:yike:problem:group_required', title: "For certain residents only", status: 422, code: group_required, fields: [{field: 'resourceId', code: group_required}]}
    NotWaiting:
      description: >-
        `not_waiting`: it has been offered, or you have left.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            not_waiting:
              value: {type: 'urn:yike:problem:not_waiting', title: "It has been offered, or you have left", status: 409, code: not_waiting}
    SeriesRefused:
      description: >-
        `recurrence_not_understood`; `recurrence_without_end`: neither `COUNT` nor `UNTIL`; `recurrence_too_long`: more than 100 times. And all that refuses a single booking, as it refuses the first: `resource_unknown`, `too_far_ahead`, ….
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            recurrence_not_understood:
              value: {type: 'urn:yike:problem:recurrence_not_understood', title: "The rule is not understood", status: 422, code: recurrence_not_understood, fields: [{field: 'recurrence', code: recurrence_not_understood}]}
            recurrence_without_end:
              value: {type: 'urn:yike:problem:recurrence_without_end', title: "The rule has no end", status: 422, code: recurrence_without_end, fields: [{field: 'recurrence', code: recurrence_without_end}]}
            recurrence_too_long:
              value: {type: 'urn:yike:problem:recurrence_too_long', title: "The rule has too many times", status: 422, code: recurrence_too_long, fields: [{field: 'recurrence', code: recurrence_too_long}]}
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: "There is no such thing here", status: 422, code: resource_unknown, fields: [{field: 'lines[0].resourceId', code: resource_unknown}]}
            too_far_ahead:
              value: {type: 'urn:yike:problem:too_far_ahead', title: "Too far ahead", status: 422, code: too_far_ahead, fields: [{field: 'start', code: too_far_ahead}]}
    StateConflict:
      description: >-
        `booking_ended`: it has ended. `booking_not_begun`: it has not begun. `booking_begun`: it has begun already.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: "It has ended", status: 409, code: booking_ended}
            booking_not_begun:
              value: {type: 'urn:yike:problem:booking_not_begun', title: "It has not begun", status: 409, code: booking_not_begun}
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: "It has begun already", status: 409, code: booking_begun}
    ConfirmConflict:
      description: >-
        `booking_ended`: it has ended. `booking_not_requested`: of a keeper, after another time was refused.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: "It has ended", status: 409, code: booking_ended}
            booking_not_requested:
              value: {type: 'urn:yike:problem:booking_not_requested', title: "It does not wait for approval", status: 409, code: booking_not_requested}
    MandateRequired:
      description: >-
        `mandate_required`: the resident who is named does not let the caller act for them; `POST /v1/mandates` asks them.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: "The resident has not confirmed you", status: 422, code: mandate_required, fields: [{field: 'residentId', code: mandate_required}]}
    DecisionConflict:
      description: >-
        `booking_not_requested`: nobody has asked for approval, or it is decided. `booking_ended`: it has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_not_requested:
              value: {type: 'urn:yike:problem:booking_not_requested', title: "It does not wait for approval", status: 409, code: booking_not_requested}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: "It has ended", status: 409, code: booking_ended}
    PaymentRefused:
      description: >-
        `payment_required`: it costs something. `payment_method_not_offered`: there is no provider, or only the keeper takes cash.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            payment_required:
              value: {type: 'urn:yike:problem:payment_required', title: "It costs something", status: 422, code: payment_required, fields: [{field: 'payment', code: payment_required}]}
            payment_method_not_offered:
              value: {type: 'urn:yike:problem:payment_method_not_offered', title: "Not to be paid like that", status: 422, code: payment_method_not_offered, fields: [{field: 'payment.method', code: payment_method_not_offered}]}
    CancelConflict:
      description: >-
        `booking_begun`: something of it has not come back. `booking_ended`: it has ended. `terms_changed`: more of the fee would be kept than `keptAtMost`; how much now, in minor units, stands among the fields as `kept_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: "It has begun already", status: 409, code: booking_begun}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: "It has ended", status: 409, code: booking_ended}
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: "More would be kept", status: 409, code: terms_changed, fields: [{field: 'keptAtMost', code: terms_changed}, {field: keptAtMost, code: kept_now, message: '2000'}]}
    SeriesCancelConflict:
      description: >-
        `terms_changed`: more of the fees would be kept than `keptAtMost`; how much now, in minor units, stands among the fields as `kept_now`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            terms_changed:
              value: {type: 'urn:yike:problem:terms_changed', title: "More would be kept", status: 409, code: terms_changed, fields: [{field: 'keptAtMost', code: terms_changed}, {field: keptAtMost, code: kept_now, message: '2000'}]}
    TermsConflict:
      description: >-
        `booking_begun`: something of it has not come back. `booking_ended`: it has ended.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_begun:
              value: {type: 'urn:yike:problem:booking_begun', title: "It has begun already", status: 409, code: booking_begun}
            booking_ended:
              value: {type: 'urn:yike:problem:booking_ended', title: "It has ended", status: 409, code: booking_ended}
    DepositConflict:
      description: >-
        `booking_not_over`: neither over nor overdue. `deposit_not_held`: there is none, or it is settled.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_not_over:
              value: {type: 'urn:yike:problem:booking_not_over', title: "It is not over", status: 409, code: booking_not_over}
            deposit_not_held:
              value: {type: 'urn:yike:problem:deposit_not_held', title: "There is none, or it is settled", status: 409, code: deposit_not_held}
    DepositRefused:
      description: >-
        `keep_too_large`: more than is held, or another currency. `damage_unknown`: a part is kept for a damage that was reported of this booking.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            keep_too_large:
              value: {type: 'urn:yike:problem:keep_too_large', title: "More than is held", status: 422, code: keep_too_large, fields: [{field: 'keep', code: keep_too_large}]}
            damage_unknown:
              value: {type: 'urn:yike:problem:damage_unknown', title: "A part is kept for a damage of this booking", status: 422, code: damage_unknown, fields: [{field: 'damageId', code: damage_unknown}]}
    DamageRefused:
      description: >-
        `unit_unknown`: the booking never had it. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: "It is not of this booking", status: 422, code: unit_unknown, fields: [{field: 'unitId', code: unit_unknown}]}
    MedicineRefused:
      description: >-
        `prescription_required`: only what needs none is given out here. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            prescription_required:
              value: {type: 'urn:yike:problem:prescription_required', title: "Only what needs no prescription", status: 422, code: prescription_required, fields: [{field: 'overTheCounter', code: prescription_required}]}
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
      description: >-
        `lot_expired`: it does not go out any more. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            lot_expired:
              value: {type: 'urn:yike:problem:lot_expired', title: "It does not go out any more", status: 422, code: lot_expired, fields: [{field: 'expiresOn', code: lot_expired}]}
    DispenseConflict:
      description: >-
        `out_of_stock`: there are not so many that are neither expired nor recalled. `medicine_retired`. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            out_of_stock:
              value: {type: 'urn:yike:problem:out_of_stock', title: "There are not so many", status: 409, code: out_of_stock, fields: [{field: 'quantity', code: out_of_stock}]}
            medicine_retired:
              value: {type: 'urn:yike:problem:medicine_retired', title: "It is not given out any more", status: 409, code: medicine_retired}
    DispenseRefused:
      description: >-
        `code_wrong`: it is nobody's code now. `resident_required`: neither a code nor a resident. `person_limit_reached`: as many as one may have on a day. `day_limit_reached`: as many as are given out on a day. An entry of `fields` with the code `lifts_at` says until when, as its `message`. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: "It is nobody's code now", status: 422, code: code_wrong, fields: [{field: code, code: code_wrong}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: "It is not clear for whom", status: 422, code: resident_required, fields: [{field: residentId, code: resident_required}]}
            person_limit_reached:
              value: {type: 'urn:yike:problem:person_limit_reached', title: "As many as one may have today", status: 422, code: person_limit_reached, fields: [{field: 'quantity', code: person_limit_reached}]}
            day_limit_reached:
              value: {type: 'urn:yike:problem:day_limit_reached', title: "As many as are given out today", status: 422, code: day_limit_reached, fields: [{field: 'quantity', code: day_limit_reached}]}
    CalendarRefused:
      description: >-
        `resource_unknown`: no such thing at the keeper's facilities. `resident_required`: it is not clear whose. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            resource_unknown:
              value: {type: 'urn:yike:problem:resource_unknown', title: "There is no such thing here", status: 422, code: resource_unknown, fields: [{field: 'resourceId', code: resource_unknown}]}
            resident_required:
              value: {type: 'urn:yike:problem:resident_required', title: "It is not clear for whom", status: 422, code: resident_required, fields: [{field: 'resourceId', code: resident_required}]}
    LockRefused:
      description: >-
        `no_lock`: the resource has none at a provider.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: "It has no lock", status: 422, code: no_lock, fields: [{field: 'resourceId', code: no_lock}]}
    CellConflict:
      description: >-
        `cell_label_taken`: another cell of the facility has it on its door. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_label_taken:
              value: {type: 'urn:yike:problem:cell_label_taken', title: "Another cell has this on its door", status: 409, code: cell_label_taken, fields: [{field: 'label', code: cell_label_taken}]}
    CellRefused:
      description: >-
        `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused:
              value: {type: 'urn:yike:problem:idempotency_key_reused', title: "The key was used for something else", status: 422, code: idempotency_key_reused, fields: [{field: 'Idempotency-Key', code: idempotency_key_reused}]}
    CellsFull:
      description: >-
        `cells_full`: no cell that is large enough is free; other lockers that have one are among the fields with the code `alternative`, their id as `message`. `too_many_parcels`: a resident sends three at a time. `idempotency_key_in_progress`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            too_many_parcels:
              value: {type: 'urn:yike:problem:too_many_parcels', title: "Three at a time", status: 409, code: too_many_parcels}
            cells_full:
              value: {type: 'urn:yike:problem:cells_full', title: "No cell is free", status: 409, code: cells_full, fields: [{field: 'size', code: cells_full}, {field: facilityId, code: alternative, message: 01937f40-0000-7000-8000-0000000000f2}]}
    ParcelRefused:
      description: >-
        `locker_unknown`: no such facility, or one without cells. `fleet_required`, `fleet_unknown`: whose parcel it is, if the caller has several, and one of theirs. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            locker_unknown:
              value: {type: 'urn:yike:problem:locker_unknown', title: "There is no such locker", status: 422, code: locker_unknown, fields: [{field: 'facilityId', code: locker_unknown}]}
            fleet_unknown:
              value: {type: 'urn:yike:problem:fleet_unknown', title: "Not a fleet of yours", status: 422, code: fleet_unknown, fields: [{field: 'fleetId', code: fleet_unknown}]}
            fleet_required:
              value: {type: 'urn:yike:problem:fleet_required', title: "Which of your fleets", status: 422, code: fleet_required, fields: [{field: 'fleetId', code: fleet_required}]}
    CellDoorLocked:
      description: >-
        `door_locked`: too many wrong codes. Name your `cell`, or read your code again, and it opens. `idempotency_key_in_progress`.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            door_locked:
              value: {type: 'urn:yike:problem:door_locked', title: "Too many wrong codes", status: 409, code: door_locked}
    CellCodeWrong:
      description: >-
        `code_wrong`: it opens nothing here now. `cell_unknown`: no cell has that label. `idempotency_key_reused`.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: "The code does not open this now", status: 422, code: code_wrong, fields: [{field: 'code', code: code_wrong}]}
            cell_unknown:
              value: {type: 'urn:yike:problem:cell_unknown', title: "No cell here has this on its door", status: 422, code: cell_unknown, fields: [{field: 'cell', code: cell_unknown}]}
    NoCellCode:
      description: >-
        `no_cell_code`: as things stand, there is nothing for the caller to open.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_cell_code:
              value: {type: 'urn:yike:problem:no_cell_code', title: "There is no code for you now", status: 409, code: no_cell_code}
    CellOpenConflict:
      description: >-
        `no_cell_code`: as things stand, there is nothing for the caller to open. `no_lock`: the cell has none at a provider. `lock_refuses`: the provider does not open it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_cell_code:
              value: {type: 'urn:yike:problem:no_cell_code', title: "There is no code for you now", status: 409, code: no_cell_code}
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: "It has no lock", status: 409, code: no_lock}
            lock_refuses:
              value: {type: 'urn:yike:problem:lock_refuses', title: "The lock does not open", status: 409, code: lock_refuses}
    CellNotHeld:
      description: >-
        `cell_not_held`: something lies in it, or it is over.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_not_held:
              value: {type: 'urn:yike:problem:cell_not_held', title: "It does not wait for anything", status: 409, code: cell_not_held}
    CellCollectConflict:
      description: >-
        `cell_hold_ended`: it is over. `too_many_collectors`: ten at most.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            cell_hold_ended:
              value: {type: 'urn:yike:problem:cell_hold_ended', title: "It is over", status: 409, code: cell_hold_ended}
            too_many_collectors:
              value: {type: 'urn:yike:problem:too_many_collectors', title: "Ten at most", status: 409, code: too_many_collectors, fields: [{field: 'residentId', code: too_many_collectors}]}
    OpenConflict:
      description: >-
        `no_access_code`: the booking is neither confirmed nor in use, or it is not its time. `no_lock`: nothing of it has a lock at a provider. `lock_refuses`: the provider does not open it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_access_code:
              value: {type: 'urn:yike:problem:no_access_code', title: "There is no code now", status: 409, code: no_access_code}
            no_lock:
              value: {type: 'urn:yike:problem:no_lock', title: "It has no lock", status: 409, code: no_lock}
            lock_refuses:
              value: {type: 'urn:yike:problem:lock_refuses', title: "The lock does not open", status: 409, code: lock_refuses}
    NoCode:
      description: >-
        `no_access_code`: the booking is neither confirmed nor in use. `mandate_required`: the resident has not confirmed the agent who asks; `POST /v1/mandates` asks them.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            no_access_code:
              value: {type: 'urn:yike:problem:no_access_code', title: "There is no code now", status: 409, code: no_access_code}
            mandate_required:
              value: {type: 'urn:yike:problem:mandate_required', title: "The resident has not confirmed you", status: 409, code: mandate_required}
    DoorLocked:
      description: >-
        `door_locked`: too many wrong codes, and this is another one.
      headers:
        Retry-After: {schema: {type: integer}, description: Seconds.}
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            door_locked:
              value: {type: 'urn:yike:problem:door_locked', title: "Too many wrong codes", status: 409, code: door_locked}
    CodeWrong:
      description: >-
        `code_wrong`: no booking of this has such a code now.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            code_wrong:
              value: {type: 'urn:yike:problem:code_wrong', title: "The code does not open this now", status: 422, code: code_wrong, fields: [{field: 'code', code: code_wrong}]}
    HandOutConflict:
      description: >-
        `booking_ended`, `booking_not_confirmed`: only a confirmed booking is handed out, or one that was at `happenedAt`. `booking_begun`: with other units. `too_early`: more than an hour before its time. `unit_is_out`: somebody still has a unit. `unit_needed`: another booking needs that unit, and no other is left for it.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            booking_not_confirmed:
              value: {type: 'urn:yike:problem:booking_not_confirmed', title: "It is not confirmed", status: 409, code: booking_not_confirmed}
            too_early:
              value: {type: 'urn:yike:problem:too_early', title: "It is too early", status: 409, code: too_early}
            unit_is_out:
              value: {type: 'urn:yike:problem:unit_is_out', title: "Somebody still has it", status: 409, code: unit_is_out, fields: [{field: 'units', code: unit_is_out}]}
            unit_needed:
              value: {type: 'urn:yike:problem:unit_needed', title: "Another booking needs it", status: 409, code: unit_needed, fields: [{field: 'units', code: unit_needed}]}
    UnitUnknown:
      description: >-
        `unit_unknown`: no unit that this booking could have, or one that it does not have. `happened_at_invalid`: it cannot have been done then. `payment_required`: the booking is still to be paid at the counter (hand-out only).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            payment_required:
              value: {type: 'urn:yike:problem:payment_required', title: "It costs something", status: 422, code: payment_required, fields: [{field: payment, code: payment_required}]}
            unit_unknown:
              value: {type: 'urn:yike:problem:unit_unknown', title: "It is not of this booking", status: 422, code: unit_unknown, fields: [{field: 'units[0]', code: unit_unknown}]}
            happened_at_invalid:
              value: {type: 'urn:yike:problem:happened_at_invalid', title: "It cannot have happened then", status: 422, code: happened_at_invalid, fields: [{field: happenedAt, code: happened_at_invalid}]}
  schemas:
    ClockTime:
      type: string
      pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$'
      description: Local time in the facility's zone. An opening that does not end later than it begins ends on the next day.
      example: '08:00'
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, from, to]
      properties:
        day: {type: string, enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}
        from: {$ref: '#/components/schemas/ClockTime'}
        to: {$ref: '#/components/schemas/ClockTime'}
    DayOpening:
      type: object
      additionalProperties: false
      required: [from, to]
      properties:
        from: {$ref: '#/components/schemas/ClockTime'}
        to: {$ref: '#/components/schemas/ClockTime'}
    SpecialDay:
      type: object
      additionalProperties: false
      required: [date, openings]
      properties:
        date: {type: string, format: date}
        reason: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F]*$'}
        openings:
          type: array
          maxItems: 12
          description: Instead of the weekly ones; none is a closing day.
          items: {$ref: '#/components/schemas/DayOpening'}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly, exceptions]
      properties:
        weekly:
          type: array
          maxItems: 84
          items: {$ref: '#/components/schemas/WeeklyOpening'}
        exceptions:
          type: array
          maxItems: 400
          items: {$ref: '#/components/schemas/SpecialDay'}
    NewFacility:
      type: object
      additionalProperties: false
      required: [name, location, zone, hours]
      properties:
        name: {type: string, minLength: 1, maxLength: 120}
        address: {type: string, minLength: 1, maxLength: 300}
        location: {$ref: '#/components/schemas/GeoPoint'}
        zone: {type: string, minLength: 3, maxLength: 60, description: IANA name of the time zone of all rules., example: Asia/Shanghai}
        hours: {$ref: '#/components/schemas/Hours'}
        fairUse: {$ref: '#/components/schemas/FairUse'}
        retired: {type: boolean, default: false, description: 'It is closed for good: nothing of it is booked, held or given out any more, and what is under way ends as it would.'}
    FairUse:
      type: object
      additionalProperties: false
      description: What one resident may have at the facility.
      properties:
        perWeek: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Bookings that begin in one week, Monday to Sunday.'}
        coolDown: {$ref: '#/components/schemas/CoolDown'}
    CoolDown:
      type: object
      additionalProperties: false
      description: Who did not come so often within so many days cannot book for so many days after the last time.
      required: [noShows, withinDays, days]
      properties:
        noShows: {type: integer, format: int32, minimum: 1, maximum: 100}
        withinDays: {type: integer, format: int32, minimum: 1, maximum: 400}
        days: {type: integer, format: int32, minimum: 1, maximum: 400}
    Facility:
      type: object
      required: [facilityId, name, location, zone, hours, createdAt]
      properties:
        facilityId: {type: string, format: uuid}
        name: {type: string}
        address: {type: string}
        location: {$ref: '#/components/schemas/GeoPoint'}
        zone: {type: string}
        hours: {$ref: '#/components/schemas/Hours'}
        fairUse: {$ref: '#/components/schemas/FairUse'}
        retired: {type: boolean}
        createdAt: {type: string, format: date-time}
    FacilityPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Facility'}}
        nextCursor: {type: string, description: Absent on the last page.}
    Group: {type: string, minLength: 1, maxLength: 40, pattern: '^[a-z][a-z0-9_]*$', description: 'A group of residents, named by the keeper.', example: elderly}
    MemberEdit:
      type: object
      additionalProperties: false
      required: [groups]
      properties:
        groups: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/Group'}}
    Member:
      type: object
      required: [residentId, groups]
      properties:
        residentId: {type: string, format: uuid}
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}}
    ResourceKind: {type: string, enum: [room, items], description: '`items`: several units alike, each with a code and a condition.'}
    Rules:
      type: object
      additionalProperties: false
      required: [stepMinutes, minMinutes, maxMinutes]
      properties:
        stepMinutes: {type: integer, format: int32, minimum: 5, maximum: 1440, description: 'Bookings begin on a step from midnight on, and last a number of steps.'}
        minMinutes: {type: integer, format: int32, minimum: 5, maximum: 43200}
        maxMinutes: {type: integer, format: int32, minimum: 5, maximum: 43200}
        leadMinutes: {type: integer, format: int32, minimum: 0, maximum: 43200, default: 0, description: How long before it begins it must be booked.}
        horizonDays: {type: integer, format: int32, minimum: 1, maximum: 400, default: 60, description: How far ahead it may begin.}
        bufferBeforeMinutes: {type: integer, format: int32, minimum: 0, maximum: 1440, default: 0}
        bufferAfterMinutes: {type: integer, format: int32, minimum: 0, maximum: 1440, default: 0}
        noShowMinutes: {type: integer, format: int32, minimum: 5, maximum: 1440, default: 30, description: 'Not begun so long after its start, a booking is over.'}
        capacity: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 10000, description: People at once.}
        groups: {type: array, maxItems: 20, description: Only for residents of one of these; for all if empty., items: {$ref: '#/components/schemas/Group'}}
        perWeek: {type: integer, format: int32, minimum: 1, maximum: 1000, description: Bookings of one resident that begin in one week.}
        kept: {$ref: '#/components/schemas/Kept'}
        approvalHours: {type: integer, format: int32, minimum: 1, maximum: 720, description: 'The keeper decides about each booking within so many hours, and before it begins; silence is a refusal. Without it, nobody is asked.'}
        overnight: {type: boolean, default: false, description: 'It may be kept while the facility is closed: a booking begins and ends while it is open.'}
    Kept:
      type: object
      additionalProperties: false
      description: A share of each day is for a group, until so many hours before a booking would begin.
      required: [group, percent, untilHoursBefore]
      properties:
        group: {$ref: '#/components/schemas/Group'}
        percent: {type: integer, format: int32, minimum: 1, maximum: 100}
        untilHoursBefore: {type: integer, format: int32, minimum: 1, maximum: 720}
    Feature: {type: string, minLength: 1, maxLength: 40, pattern: '^[a-z][a-z0-9_]*$', example: step_free}
    PhotoReference: {type: string, minLength: 1, maxLength: 200, pattern: '^[^\x00-\x1F]*$'}
    NewResource:
      type: object
      additionalProperties: false
      required: [kind, name, rules]
      properties:
        kind: {$ref: '#/components/schemas/ResourceKind'}
        parentId: {type: string, format: uuid, description: The room that this is a part of.}
        name: {type: string, minLength: 1, maxLength: 120}
        features: {type: array, maxItems: 40, description: 'What it has, and for whom it is accessible.', items: {$ref: '#/components/schemas/Feature'}}
        photos: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/PhotoReference'}}
        photoIds: {type: array, maxItems: 10, description: 'Of photos that were uploaded with `POST /v1/photos`.', items: {type: string, format: uuid}}
        rules: {$ref: '#/components/schemas/Rules'}
        blackouts: {type: array, maxItems: 100, description: When it cannot be had., items: {$ref: '#/components/schemas/TimeWindow'}}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
    ResourceEdit:
      type: object
      additionalProperties: false
      required: [name, rules]
      properties:
        name: {type: string, minLength: 1, maxLength: 120}
        features: {type: array, maxItems: 40, items: {$ref: '#/components/schemas/Feature'}}
        photos: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/PhotoReference'}}
        photoIds: {type: array, maxItems: 10, description: 'Of photos that were uploaded with `POST /v1/photos`.', items: {type: string, format: uuid}}
        rules: {$ref: '#/components/schemas/Rules'}
        blackouts: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/TimeWindow'}}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
        retired: {type: boolean, default: false}
    Resource:
      type: object
      required: [resourceId, facilityId, kind, name, features, photos, rules, blackouts, retired, units, parts, createdAt]
      properties:
        resourceId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        parentId: {type: string, format: uuid}
        name: {type: string}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}}
        photos: {type: array, items: {$ref: '#/components/schemas/PhotoReference'}}
        photoIds: {type: array, items: {type: string, format: uuid}}
        rules: {$ref: '#/components/schemas/Rules'}
        blackouts: {type: array, items: {$ref: '#/components/schemas/TimeWindow'}}
        pricing: {$ref: '#/components/schemas/Pricing'}
        lockId: {$ref: '#/components/schemas/LockId'}
        retired: {type: boolean}
        units: {type: array, description: Of items., items: {$ref: '#/components/schemas/Unit'}}
        parts: {type: array, description: 'Rooms in this room, one below.', items: {type: string, format: uuid}}
        createdAt: {type: string, format: date-time}
    ResourceList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Resource'}}
    Condition: {type: string, enum: [good, worn, damaged]}
    NewUnit:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x1F]*$', description: As on its label.}
        condition: {$ref: '#/components/schemas/Condition'}
    UnitEdit:
      type: object
      additionalProperties: false
      required: [condition, retired]
      properties:
        condition: {$ref: '#/components/schemas/Condition'}
        retired: {type: boolean}
    Unit:
      type: object
      required: [unitId, resourceId, code, condition, retired]
      properties:
        unitId: {type: string, format: uuid}
        resourceId: {type: string, format: uuid}
        code: {type: string}
        condition: {$ref: '#/components/schemas/Condition'}
        retired: {type: boolean}
    Availability:
      type: object
      required: [resourceId, zone, free]
      properties:
        resourceId: {type: string, format: uuid}
        zone: {type: string}
        free: {type: array, items: {$ref: '#/components/schemas/TimeWindow'}}
    BookingState: {type: string, enum: [held, requested, confirmed, in_use, completed, expired, refused, cancelled, no_show, overdue], description: '`requested`: confirmed by the resident, and the keeper has to approve.'}
    NewLine:
      type: object
      additionalProperties: false
      required: [resourceId]
      properties:
        resourceId: {type: string, format: uuid}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1, description: Of items.}
    Consent:
      type: object
      additionalProperties: false
      required: [by, at]
      properties:
        by: {type: string, enum: [phone, in_person, in_writing], description: How the resident agreed.}
        at: {type: string, format: date-time}
    NewBooking:
      type: object
      additionalProperties: false
      required: [start, end, lines]
      properties:
        residentId: {type: string, format: uuid, description: For whom; needed of a keeper or an agent.}
        residentName: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$', description: 'Who comes, for the keeper to call them.'}
        consent: {$ref: '#/components/schemas/Consent'}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        people: {type: integer, format: int32, minimum: 1, maximum: 10000, default: 1}
        lines: {type: array, minItems: 1, maxItems: 20, items: {$ref: '#/components/schemas/NewLine'}}
    Price:
      type: object
      additionalProperties: false
      description: An amount in minor units (fen for CNY), not below zero.
      required: [amount, currency]
      properties:
        amount: {type: integer, format: int64, minimum: 0, maximum: 100000000}
        currency: {type: string, pattern: '^[A-Z]{3}$'}
      example: {amount: 1250, currency: CNY}
    RefundTier:
      type: object
      additionalProperties: false
      required: [untilHoursBefore, percent]
      properties:
        untilHoursBefore: {type: integer, format: int32, minimum: 0, maximum: 8760}
        percent: {type: integer, format: int32, minimum: 0, maximum: 100}
    Pricing:
      type: object
      additionalProperties: false
      description: What one of it costs, in the city's currency; without it, nothing.
      properties:
        perBooking: {$ref: '#/components/schemas/Price'}
        perHour: {$ref: '#/components/schemas/Price'}
        deposit: {$ref: '#/components/schemas/Price'}
        refunds: {type: array, maxItems: 10, description: 'So much of the fee goes back on cancelling until so long before; later than the last, nothing. Without any, all of it goes back.', items: {$ref: '#/components/schemas/RefundTier'}}
    PaymentMethod: {type: string, enum: [provider, cash]}
    Payment:
      x-name: BookingPaymentMeans
      type: object
      additionalProperties: false
      required: [method]
      properties:
        method: {$ref: '#/components/schemas/PaymentMethod'}
        token: {type: string, minLength: 1, maxLength: 200, pattern: '^[!-~]*$', description: What the wallet or card gave to pay with.}
    BookingServices:
      type: object
      required: [rooms, tools, medicine, lockers]
      properties:
        rooms: {type: boolean, description: At least one room can be booked.}
        tools: {type: boolean, description: At least one item can be borrowed.}
        medicine: {type: boolean, description: At least one medicine is listed.}
        lockers: {type: boolean, description: At least one locker cell is in service.}
    Confirmation:
      type: object
      additionalProperties: false
      properties:
        payment: {$ref: '#/components/schemas/Payment'}
        payAtCounter: {type: boolean, description: 'Confirms without a payment; the resident pays the keeper on arrival. Only where the booking has `canPayAtCounter`. Ignored if `payment` is given.'}
    Cancellation:
      type: object
      additionalProperties: false
      properties:
        keptAtMost: {$ref: '#/components/schemas/Price'}
    CancellationTerms:
      type: object
      required: [refund, kept, deposit]
      properties:
        refund: {$ref: '#/components/schemas/Price'}
        kept: {$ref: '#/components/schemas/Price'}
        deposit: {$ref: '#/components/schemas/Price'}
        changesAt: {type: string, format: date-time, description: 'From then on, less goes back. Absent if nothing changes before it begins.'}
    Charges:
      type: object
      required: [fee, deposit]
      properties:
        fee: {$ref: '#/components/schemas/Price'}
        deposit: {$ref: '#/components/schemas/Price'}
    BookingPayment:
      type: object
      description: '`authorised`: held. `capturing`, `captured`: as much of it as `taken` says. `capture_refused`: the provider does not pay what it held. `releasing`, `released`: let go.'
      required: [purpose, method, amount, state]
      properties:
        purpose: {type: string, enum: [fee, deposit]}
        method: {$ref: '#/components/schemas/PaymentMethod'}
        amount: {$ref: '#/components/schemas/Price'}
        state: {type: string, enum: [pending, authorised, refused, capturing, captured, capture_refused, releasing, released]}
        taken: {$ref: '#/components/schemas/Price'}
        until: {type: string, format: date-time, description: 'Of a booking that is kept longer: when it ends, once this is held.'}
    DepositSettlement:
      type: object
      additionalProperties: false
      required: [keep]
      properties:
        keep: {$ref: '#/components/schemas/Price'}
        damageId: {type: string, format: uuid}
    NewDamage:
      type: object
      additionalProperties: false
      required: [description]
      properties:
        unitId: {type: string, format: uuid}
        description: {type: string, minLength: 1, maxLength: 1000, pattern: '^[^\x00]*$'}
        photo: {$ref: '#/components/schemas/PhotoReference'}
        photoIds: {type: array, maxItems: 10, description: 'Of photos that were uploaded with `POST /v1/photos`.', items: {type: string, format: uuid}}
    Damage:
      type: object
      required: [damageId, bookingId, description, reportedAt]
      properties:
        damageId: {type: string, format: uuid}
        bookingId: {type: string, format: uuid}
        unitId: {type: string, format: uuid}
        description: {type: string}
        photo: {type: string}
        photoIds: {type: array, items: {type: string, format: uuid}}
        kept: {$ref: '#/components/schemas/Price'}
        reportedAt: {type: string, format: date-time}
    DamageList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Damage'}}
    NewMedicine:
      type: object
      additionalProperties: false
      required: [name, overTheCounter, perPersonPerDay]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$'}
        overTheCounter: {type: boolean, description: 'That it needs no prescription.'}
        perPersonPerDay: {type: integer, format: int32, minimum: 1, maximum: 1000, description: 'Pieces for one resident on one day, by the facility''s calendar.'}
        perDay: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Pieces for all on one day.}
    MedicineEdit:
      type: object
      additionalProperties: false
      required: [name, perPersonPerDay]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^[^\x00-\x1F]*$'}
        perPersonPerDay: {type: integer, format: int32, minimum: 1, maximum: 1000}
        perDay: {type: integer, format: int32, minimum: 1, maximum: 100000}
        retired: {type: boolean, default: false}
    Medicine:
      type: object
      required: [medicineId, facilityId, name, perPersonPerDay, retired, available, createdAt]
      properties:
        medicineId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        name: {type: string}
        perPersonPerDay: {type: integer, format: int32}
        perDay: {type: integer, format: int32}
        retired: {type: boolean}
        available: {type: integer, format: int32, description: Pieces that are neither expired nor recalled.}
        nextExpiry: {type: string, format: date, description: Of what goes out first.}
        createdAt: {type: string, format: date-time}
    MedicineList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Medicine'}}
    NewLot:
      type: object
      additionalProperties: false
      required: [code, expiresOn, quantity]
      properties:
        code: {type: string, minLength: 1, maxLength: 60, pattern: '^[^\x00-\x1F]*$', description: As on the package.}
        expiresOn: {type: string, format: date}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Pieces.}
    LotRecall:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$'}
    Lot:
      type: object
      required: [lotId, medicineId, code, expiresOn, received, remaining]
      properties:
        lotId: {type: string, format: uuid}
        medicineId: {type: string, format: uuid}
        code: {type: string}
        expiresOn: {type: string, format: date}
        received: {type: integer, format: int32}
        remaining: {type: integer, format: int32}
        recalled: {type: string, description: Why nothing of it goes out any more.}
    LotList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Lot'}}
    NewDispensing:
      type: object
      additionalProperties: false
      required: [quantity]
      properties:
        residentId: {type: string, format: uuid, description: 'For whom, if there is no `code`.'}
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$', description: That the resident has for this.}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 1000}
    MedicineCode:
      type: object
      required: [code, validUntil]
      properties:
        code: {type: string}
        validUntil: {type: string, format: date-time}
    DispensingPart:
      type: object
      required: [lotId, code, quantity]
      properties:
        lotId: {type: string, format: uuid}
        code: {type: string}
        quantity: {type: integer, format: int32}
    Dispensing:
      type: object
      required: [dispensingId, medicineId, residentId, quantity, parts, at]
      properties:
        dispensingId: {type: string, format: uuid}
        medicineId: {type: string, format: uuid}
        medicineName: {type: string}
        residentId: {type: string, format: uuid}
        quantity: {type: integer, format: int32}
        parts: {type: array, items: {$ref: '#/components/schemas/DispensingPart'}}
        at: {type: string, format: date-time}
    DispensingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Dispensing'}}
        nextCursor: {type: string, description: Absent on the last page.}
    Datum: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}
    Found:
      type: object
      required: [resourceId, facilityId, facilityName, location, kind, name, features]
      properties:
        resourceId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        facilityName: {type: string}
        location: {$ref: '#/components/schemas/GeoPoint'}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        name: {type: string}
        features: {type: array, items: {$ref: '#/components/schemas/Feature'}}
        distanceMetres: {type: integer, format: int32, description: 'As the crow flies, if a place was given.'}
        free: {$ref: '#/components/schemas/TimeWindow'}
    FoundList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Found'}}
    NewCalendar:
      type: object
      additionalProperties: false
      properties:
        resourceId: {type: string, format: uuid, description: 'Of a keeper; without it, the calendar of a resident.'}
    Calendar:
      type: object
      required: [calendarId, revoked, createdAt]
      properties:
        calendarId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        resourceId: {type: string, format: uuid}
        path: {type: string, description: Where the calendar is; told to whoever makes the link only.}
        revoked: {type: boolean}
        createdAt: {type: string, format: date-time}
    CalendarList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Calendar'}}
    FreeSpan:
      type: object
      required: [from, until]
      properties:
        from: {type: string, format: date-time}
        until: {type: string, format: date-time}
    ResourceAvailability:
      type: object
      required: [resourceId, kind, name, availabilities]
      properties:
        resourceId: {type: string, format: uuid}
        kind: {$ref: '#/components/schemas/ResourceKind'}
        name: {type: string}
        availabilities: {type: array, items: {$ref: '#/components/schemas/FreeSpan'}}
    FeedContent:
      type: object
      required: [resources]
      properties:
        resources: {type: array, items: {$ref: '#/components/schemas/ResourceAvailability'}}
    AvailabilityFeed:
      type: object
      required: [lastUpdated, ttlSeconds, data]
      properties:
        lastUpdated: {type: string, format: date-time}
        ttlSeconds: {type: integer, format: int32}
        data: {$ref: '#/components/schemas/FeedContent'}
    LockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[A-Za-z0-9_-]+$', description: 'Its lock''s or box''s name at the lock provider.'}
    LockState:
      type: object
      required: [resourceId, state]
      properties:
        resourceId: {type: string, format: uuid}
        state: {type: string, enum: [setting, set, refused], description: '`set`: the lock knows the code.'}
    OfflineCode:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]{4,12}$'}
    NewRefusal:
      type: object
      additionalProperties: false
      required: [reason]
      properties:
        reason: {type: string, enum: [unsuitable, needed_otherwise, not_for_this_resident, other]}
        note: {type: string, minLength: 1, maxLength: 500, pattern: '^[^\x00]*$', description: For the resident to read.}
    Refusal:
      type: object
      required: [reason]
      properties:
        reason: {type: string, enum: [unsuitable, needed_otherwise, not_for_this_resident, other, not_decided_in_time]}
        note: {type: string}
    NewTime:
      type: object
      additionalProperties: false
      required: [start, end]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        payment: {$ref: '#/components/schemas/Payment'}
        costsAtMost: {$ref: '#/components/schemas/Price'}
    ClaimedUnit:
      type: object
      required: [unitId, out]
      properties:
        unitId: {type: string, format: uuid, description: 'The unit that is planned or given; of a room, the room or its parts.'}
        out: {type: boolean, description: Whether it has been given and not come back.}
    BookingLine:
      type: object
      required: [resourceId, quantity, units]
      properties:
        resourceId: {type: string, format: uuid}
        quantity: {type: integer, format: int32}
        units: {type: array, items: {$ref: '#/components/schemas/ClaimedUnit'}}
    Booking:
      type: object
      required: [bookingId, facilityId, residentId, start, end, people, lines, state, version, createdAt]
      properties:
        bookingId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        residentName: {type: string, description: 'Who comes, if they said so.'}
        deskCode: {type: string, description: 'What the resident shows at the desk, for the keeper to compare. It opens nothing.', example: 7QK2}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        people: {type: integer, format: int32}
        lines: {type: array, items: {$ref: '#/components/schemas/BookingLine'}}
        state: {$ref: '#/components/schemas/BookingState'}
        heldUntil: {type: string, format: date-time, description: While held.}
        decideBy: {type: string, format: date-time, description: 'While requested: until when the keeper decides.'}
        presentTime: {$ref: '#/components/schemas/TimeWindow'}
        refused: {$ref: '#/components/schemas/Refusal'}
        notMoved: {$ref: '#/components/schemas/Refusal'}
        consent: {$ref: '#/components/schemas/Consent'}
        bookedBy: {type: string, description: 'Who booked for the resident, if somebody else did.'}
        seriesId: {type: string, format: uuid, description: The series that it is of.}
        charges: {$ref: '#/components/schemas/Charges'}
        payments: {type: array, items: {$ref: '#/components/schemas/BookingPayment'}}
        canPayAtCounter: {type: boolean, description: 'True on a held booking with a price, in a city without a payment provider. Otherwise absent.'}
        dueAtCounter: {$ref: '#/components/schemas/Price'}
        kept: {$ref: '#/components/schemas/Price'}
        version: {type: integer, format: int64, minimum: 1, description: Counts its changes.}
        createdAt: {type: string, format: date-time}
    BookingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Booking'}}
        nextCursor: {type: string, description: Absent on the last page.}
    NewSeries:
      type: object
      additionalProperties: false
      required: [booking, recurrence]
      properties:
        booking: {$ref: '#/components/schemas/NewBooking'}
        recurrence: {type: string, minLength: 1, maxLength: 200, description: 'An RRULE, without that word.', example: FREQ=WEEKLY;COUNT=10}
    Occurrence:
      type: object
      description: One time of a series; it has a booking or the code of its refusal.
      required: [start, end]
      properties:
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        bookingId: {type: string, format: uuid}
        state: {$ref: '#/components/schemas/BookingState'}
        refused: {type: string, description: When it was asked for.}
    Series:
      type: object
      required: [seriesId, occurrences]
      properties:
        seriesId: {type: string, format: uuid}
        occurrences: {type: array, items: {$ref: '#/components/schemas/Occurrence'}}
    WaitingState: {type: string, enum: [waiting, offered, taken, lapsed, left, passed], description: '`offered`: held for the resident; `lapsed`: they did not confirm it; `passed`: the time has begun, and it never became free.'}
    NewWaiting:
      type: object
      additionalProperties: false
      required: [resourceId, start, end]
      properties:
        residentId: {type: string, format: uuid, description: Who waits; needed of an agent.}
        resourceId: {type: string, format: uuid}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        quantity: {type: integer, format: int32, minimum: 1, maximum: 100, default: 1}
    Waiting:
      type: object
      required: [waitingId, resourceId, residentId, start, end, quantity, state, createdAt]
      properties:
        waitingId: {type: string, format: uuid}
        resourceId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        start: {type: string, format: date-time}
        end: {type: string, format: date-time}
        quantity: {type: integer, format: int32}
        state: {$ref: '#/components/schemas/WaitingState'}
        bookingId: {type: string, format: uuid, description: What has been offered.}
        createdAt: {type: string, format: date-time}
    WaitingPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Waiting'}}
        nextCursor: {type: string, description: Absent on the last page.}
    AccessCode:
      type: object
      required: [code, validFrom, validUntil]
      properties:
        code: {type: string}
        offlineCode: {type: string, description: 'While a lock does not know the code: what it knows by itself.'}
        locks: {type: array, description: Of what is booked; absent if none is at a provider., items: {$ref: '#/components/schemas/LockState'}}
        validFrom: {type: string, format: date-time}
        validUntil: {type: string, format: date-time}
    OpeningTry:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$'}
    CellOpeningTry:
      type: object
      additionalProperties: false
      required: [code]
      properties:
        code: {type: string, minLength: 6, maxLength: 6, pattern: '^[0-9]{6}$'}
        cell: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: What stands on the door that it is to open.}
    Opening:
      type: object
      required: [bookingId, end]
      properties:
        bookingId: {type: string, format: uuid}
        end: {type: string, format: date-time}
    CellSize:
      type: string
      enum: [small, medium, large]
    NewCell:
      type: object
      additionalProperties: false
      required: [label, size]
      properties:
        label: {type: string, minLength: 1, maxLength: 40, pattern: '^[\s\S]*\S[\s\S]*$', description: What stands on its door.}
        size: {$ref: '#/components/schemas/CellSize'}
        lockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[\x21-\x7E]+$', description: At the lock provider.}
        offlineCode: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]+$', description: What its lock knows by itself.}
    CellEdit:
      type: object
      additionalProperties: false
      required: [retired]
      properties:
        lockId: {type: string, minLength: 1, maxLength: 100, pattern: '^[\x21-\x7E]+$', description: None if absent.}
        offlineCode: {type: string, minLength: 4, maxLength: 12, pattern: '^[0-9]+$', description: As before if absent.}
        retired: {type: boolean}
    Cell:
      type: object
      required: [cellId, facilityId, label, size, free, retired]
      properties:
        cellId: {type: string, format: uuid}
        facilityId: {type: string, format: uuid}
        label: {type: string}
        size: {$ref: '#/components/schemas/CellSize'}
        free: {type: boolean}
        retired: {type: boolean}
    CellList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/Cell'}}
    NewParcel:
      type: object
      additionalProperties: false
      required: [facilityId, size, residentId]
      properties:
        fleetId: {type: string, format: uuid, description: Needed only by callers that act for several.}
        facilityId: {type: string, format: uuid}
        size: {$ref: '#/components/schemas/CellSize', description: At least so large.}
        residentId: {type: string, format: uuid, description: Whose parcel it is.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The carrier's own number.}
    OutgoingParcel:
      type: object
      additionalProperties: false
      required: [fleetId, facilityId, size]
      properties:
        fleetId: {type: string, format: uuid, description: The carrier who fetches it.}
        facilityId: {type: string, format: uuid}
        size: {$ref: '#/components/schemas/CellSize', description: At least so large.}
        reference: {type: string, minLength: 1, maxLength: 64, pattern: '^[\x21-\x7E]+$', description: The carrier's own number.}
    CellHoldState:
      type: string
      description: >-
        `held`: for something that is not in it yet. `stored`: to be collected. `uncollected`: to be taken back. `released`: over.
      enum: [held, stored, uncollected, released]
    CellHold:
      type: object
      required: [holdId, purpose, facilityId, facilityName, point, cell, size, state, collectors, createdAt]
      properties:
        holdId: {type: string, format: uuid}
        purpose: {type: string, enum: [order, parcel]}
        sent: {type: boolean, description: 'The resident sends it: they put it in, and the carrier collects it.'}
        facilityId: {type: string, format: uuid}
        facilityName: {type: string}
        point: {$ref: '#/components/schemas/GeoPoint'}
        cell: {type: string, description: What stands on its door.}
        size: {$ref: '#/components/schemas/CellSize'}
        state: {$ref: '#/components/schemas/CellHoldState'}
        outcome: {type: string, enum: [collected, taken_back, given_up, never_dropped], description: How it ended.}
        orderId: {type: string, format: uuid}
        platformId: {type: string, format: uuid}
        residentId: {type: string, format: uuid}
        fleetId: {type: string, format: uuid}
        reference: {type: string}
        collectors: {type: array, description: Who else may collect it., items: {type: string, format: uuid}}
        endsAt: {type: string, format: date-time, description: 'Until when it waits for what is to happen next: put in, collected, or taken back, of which its keeper is reminded.'}
        opensAgainUntil: {type: string, format: date-time, description: 'The door was opened, and until then the same code opens it again. What is taken out is `released` after it.'}
        createdAt: {type: string, format: date-time}
    CellHoldPage:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/CellHold'}}
        nextCursor: {type: string, description: Absent on the last page.}
    CellUse:
      type: string
      enum: [drop, collect, take_back]
    CellCode:
      type: object
      required: [code, use, cell, validUntil]
      properties:
        code: {type: string}
        use: {$ref: '#/components/schemas/CellUse'}
        cell: {type: string}
        validUntil: {type: string, format: date-time}
        offlineCode: {type: string, description: What the lock knows by itself.}
    CellOpeningWish:
      type: object
      additionalProperties: false
      properties:
        byOfflineCode: {type: boolean, default: false, description: It was opened with what the lock knows by itself.}
    CellOpening:
      type: object
      required: [holdId, cell, use]
      properties:
        holdId: {type: string, format: uuid}
        cell: {type: string}
        use: {$ref: '#/components/schemas/CellUse'}
    UnderWay:
      type: object
      required: [what, id]
      properties:
        what: {type: string, enum: [booking, cell_hold]}
        id: {type: string, format: uuid}
        until: {type: string, format: date-time, description: When it should be over.}
    UnderWayList:
      type: object
      required: [items]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/UnderWay'}}
    HandOut:
      type: object
      additionalProperties: false
      properties:
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is reported later: not before what came before it, and within a day.'}
        units: {type: array, maxItems: 100, description: 'Given instead of those planned, as they lie on the counter.', items: {type: string, format: uuid}}
    ReturnedUnit:
      type: object
      additionalProperties: false
      required: [unitId, condition]
      properties:
        unitId: {type: string, format: uuid}
        condition: {$ref: '#/components/schemas/Condition'}
        missingParts: {type: array, maxItems: 40, items: {type: string, minLength: 1, maxLength: 100}}
        photo: {$ref: '#/components/schemas/PhotoReference'}
        note: {type: string, minLength: 1, maxLength: 500}
    TakeBack:
      type: object
      additionalProperties: false
      required: [units]
      properties:
        happenedAt: {type: string, format: date-time, description: 'When it was done, if it is reported later: not before what came before it, and within a day.'}
        units: {type: array, maxItems: 100, description: Empty for rooms., items: {$ref: '#/components/schemas/ReturnedUnit'}}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    TimeWindow: {$ref: 'common.yaml#/components/schemas/TimeWindow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
    FieldProblem: {$ref: 'common.yaml#/components/schemas/FieldProblem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
