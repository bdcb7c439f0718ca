openapi: 3.1.0
info:
  title: Yike city-service
  version: 1.0.0
  summary: A city's outlets, gaps in their coverage, and site planning.
  description: |
    Lists every outlet of a city, from registers, residents and the platform itself. Computes walking times to outlets
    along the streets, and records unmet demand: orders and bookings that could not be served. Site studies, projects,
    wishes, surveys and graded circles build on this data.

    Unmet demand is returned without names or addresses. In every response, a cell (0.0025°) with fewer than 5 cases is
    reported only as part of the surrounding 0.01° square.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - {name: Outlets, description: 'Shops, services and stalls, and whether they still operate.'}
  - {name: Outlet imports, description: Imports of official outlet registers.}
  - {name: Rules, description: 'The rulebook, which defines the outlets that a circle needs. Each city can edit it.'}
  - {name: Holidays, description: 'The days on which stores, facilities, couriers and pickups rest, unless they opt out.'}
  - {name: People, description: Population data.}
  - {name: Reach, description: 'Walking reach, coverage and gaps.'}
  - {name: Gap map, description: 'Walks from single homes, the largest gaps, and a population that is estimated from the map.'}
  - {name: Sites, description: 'Vacant spaces, and site studies for new outlets.'}
  - {name: Places, description: 'Address search, reverse geocoding and the city''s address list.'}
  - {name: Projects, description: 'Projects that turn a need into an outlet, and their results.'}
  - {name: Wishes, description: Residents' wishes for new outlets.}
  - {name: Surveys, description: Satisfaction surveys.}
  - {name: Circles, description: Public outlet counts and grades of 15-minute circles.}
  - {name: Residents, description: Internal access to a resident's data for other services.}
paths:
  /v1/outlets:
    get:
      tags: [Outlets]
      operationId: listOutlets
      summary: Search outlets
      description: |-
        With a location (`lat` and `lng`), returns a single page, nearest first. Otherwise returns paginated results, newest first.
      security: []
      parameters:
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
        - {$ref: '#/components/parameters/CategoryFilter'}
        - {name: object, in: query, description: 'An object to repair, borrow or buy, in everyday words: `鞋跟`, `umbrella`.', schema: {type: string, minLength: 1, maxLength: 60}, example: umbrella}
        - {name: search, in: query, description: Part of the outlet's name or address or of a stop's name., schema: {type: string, minLength: 1, maxLength: 60}, example: 青禾}
        - {name: openAt, in: query, description: Returns only outlets that are open at this time., schema: {type: string, format: date-time}}
        - {name: state, in: query, description: 'Filters by state. Default: `alive` and `to_check`.', schema: {$ref: '#/components/schemas/OutletState'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {name: q, in: query, description: 'Search words, such as `cobbler` or `修鞋`. They match names, addresses, categories and skills, also by pinyin, synonym or with a typo. Requires a location, and searches within 5 km.', schema: {type: string, minLength: 1, maxLength: 60}}
      responses:
        '200':
          description: The outlets.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutletPage'}
              example: {items: [{outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3, distanceMetres: 120, isOpen: true}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Outlets]
      operationId: addOutlet
      summary: Add an outlet
      description: |-
        An outlet added by a resident or a courier is `doubtful` until a second person or an operator confirms it. If the outlet already exists, it is returned in its current state. A courier can add only a `courier_station`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutletEdit'}
            example: {name: 修鞋张师傅, address: 青禾菜场门口, point: {lat: 31.2304, lng: 121.4737}, categories: [repair], skills: [repair.shoes], hours: {weekly: [{day: monday, opens: '08:00', closes: '17:00'}]}}
      responses:
        '201':
          description: Added.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outlet'}
              example: {outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlets/{outletId}:
    parameters:
      - {$ref: '#/components/parameters/OutletId'}
    get:
      tags: [Outlets]
      operationId: getOutlet
      summary: Read an outlet
      security: []
      responses:
        '200':
          description: The outlet.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outlet'}
              example: {outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Outlets]
      operationId: editOutlet
      summary: Edit an outlet
      description: |-
        An edit counts as an inspector's sighting. It takes precedence over registers and over the outlet's own listing.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutletEdit'}
            example: {name: 修鞋张师傅, address: 青禾菜场门口, point: {lat: 31.2304, lng: 121.4737}, categories: [repair], skills: [repair.shoes], hours: {weekly: [{day: monday, opens: '08:00', closes: '17:00'}]}}
      responses:
        '200':
          description: Edited.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outlet'}
              example: {outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlets/{outletId}/sightings:
    parameters:
      - {$ref: '#/components/parameters/OutletId'}
    post:
      tags: [Outlets]
      operationId: reportSighting
      summary: Report an outlet sighting
      description: |-
        Only each person's latest report counts. A courier can report only on a `courier_station`, and only `open` if it also has another category. Reports from two people or one operator close an outlet.

        A report on a mobile outlet applies to the stop that `stop` names. Without `stop`, a resident's `closed_for_good` applies to the stop where the outlet is due now, and other reports apply to the whole outlet. A resident's `closed_for_good` is ignored unless the outlet is due at that stop. Closing the last stop closes the outlet.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Sighting'}
            example: {seen: closed_for_good}
      responses:
        '200':
          description: Recorded. Returns the updated outlet.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outlet'}
              example: {outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlets/{outletId}/splits:
    parameters:
      - {$ref: '#/components/parameters/OutletId'}
    post:
      tags: [Outlets]
      operationId: splitOutlet
      summary: Split a wrongly merged outlet
      description: |-
        The record from one source becomes a separate outlet, and stays separate when the same register is imported again.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/OutletSplit'}
            example: {sourceId: 0193a000-0000-7000-8000-000000000009}
      responses:
        '201':
          description: The separated outlet.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Outlet'}
              example: {outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房, address: 青禾路 12 号, point: {lat: 31.2304, lng: 121.4737}, categories: [pharmacy], skills: [], hours: {weekly: [{day: monday, opens: '08:00', closes: '22:00'}]}, stops: [], state: alive, confidence: 0.92, lastSign: {kind: order_done, at: '2026-12-01T08:00:00Z'}, sources: [register, store], version: 3}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/map-outlets:
    get:
      tags: [Outlet imports]
      operationId: exportMapOutlets
      summary: Export the map's places as a register
      description: The places of the city's OpenStreetMap extract that have a category in the rulebook, as a file for `importOutlets`. A shop without a name gets that of its category, and other places without a name are left out. Places more than 1.2 km outside the city's bounds are left out. Without an extract, the file has only its header row.
      responses:
        '200':
          description: One row per place, in WGS 84.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlet-imports:
    get:
      tags: [Outlet imports]
      operationId: listOutletImports
      summary: List imports
      description: Dry runs are not listed.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: Newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutletImportPage'}
              example: {items: [{importId: 0193a000-0000-7000-8000-000000000002, name: register.csv, trial: false, lines: 1942, taken: 1790, review: 121, refused: 31, added: 1650, merged: 140, unchanged: 0, ignoredColumns: [备注], importedAt: '2026-12-01T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Outlet imports]
      operationId: importOutlets
      summary: Import a register of outlets
      description: |-
        Accepts delimited text (such as CSV), `.xlsx` or `.xls`. The optional column `secondName` (or `name:en`, `英文名称`) has the name in a second language, and `secondAddress` (or `英文地址`) the address. A line that marks an outlet as permanently closed closes it. Importing the same file again changes nothing, but after a month it counts as a new sign of life for its outlets. A line whose coordinates were corrected moves its outlet; if that is uncertain, the line is marked for review (`maybe_moved`).
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: 'Coordinate system of the file. Default: the one that the file names, otherwise `wgs84`. In a city whose usual datum is another, as in China, the file or the request must name it. A value that contradicts the file is rejected (`datum_conflict`).', schema: {type: string, enum: [wgs84, gcj02, bd09]}}
        - {name: trial, in: query, description: 'Dry run: validates the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {name: allSheets, in: query, description: 'True has the effect of `sheet=*`. Default: false.', schema: {type: boolean, default: false}}
        - {name: name, in: query, description: The file name., schema: {type: string, minLength: 1, maxLength: 120}, example: register.csv}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: 'common.yaml#/components/parameters/ListSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListCoordinates'}
        - {$ref: 'common.yaml#/components/parameters/ListPartial'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              名称,地址,经度,纬度,业态
              青禾药房,青禾路 12 号,121.4783,31.2285,药店
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '201':
          description: Each line is imported, marked for review, or rejected with a reason.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutletImport'}
              example: {importId: 0193a000-0000-7000-8000-000000000002, name: register.csv, trial: false, lines: 1942, taken: 1790, review: 121, refused: 31, added: 1650, merged: 140, unchanged: 0, ignoredColumns: [备注], importedAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/NoTable'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlet-imports/{importId}:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [Outlet imports]
      operationId: getOutletImport
      summary: Read an import
      responses:
        '200':
          description: The import.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/OutletImport'}
              example: {importId: 0193a000-0000-7000-8000-000000000002, name: register.csv, trial: false, lines: 1942, taken: 1790, review: 121, refused: 31, added: 1650, merged: 140, unchanged: 0, ignoredColumns: [备注], importedAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlet-imports/{importId}/lines:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
    get:
      tags: [Outlet imports]
      operationId: listOutletImportLines
      summary: List the lines of an import
      parameters:
        - {name: verdict, in: query, description: Filters by verdict., schema: {$ref: '#/components/schemas/LineVerdict'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: The lines, in file order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportLinePage'}
              example: {items: [{line: 17, verdict: review, reason: maybe_same, cells: {name: 甲禾便利（望江二店）, address: 望江路 8 号}, name: 甲禾便利（望江二店）, point: {lat: 31.2304, lng: 121.4737}, categories: [convenience_store], candidates: [{outletId: 0193a000-0000-7000-8000-000000000001, name: 甲禾便利-望江二店, distanceMetres: 12}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/outlet-imports/{importId}/lines/{line}/decision:
    parameters:
      - {$ref: '#/components/parameters/ImportId'}
      - {$ref: '#/components/parameters/Line'}
    post:
      tags: [Outlet imports]
      operationId: decideOutletImportLine
      summary: Resolve an import line marked for review
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/LineDecision'}
            example: {decision: same_as, outletId: 0193a000-0000-7000-8000-000000000001}
      responses:
        '200':
          description: Decided.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ImportLine'}
              example: {line: 17, verdict: taken, cells: {name: 甲禾便利（望江二店）, address: 望江路 8 号}, name: 甲禾便利（望江二店）, point: {lat: 31.2304, lng: 121.4737}, categories: [convenience_store], outletId: 0193a000-0000-7000-8000-000000000001, candidates: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/holidays:
    get:
      tags: [Holidays]
      operationId: listHolidays
      x-complete: true
      summary: List the city's holidays
      description: Returns today's and the coming holidays, in order.
      security: []
      responses:
        '200':
          description: The holidays.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolidayList'}
              example: {items: [{date: '2027-01-01', name: New Year}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Holidays]
      operationId: setHolidays
      summary: Replace the city's holidays
      description: >-
        Within seconds, everything that follows the holidays is closed on the added days, and open again on the removed
        ones. What was sold for an added day is moved or cancelled at no cost to the residents, who are notified. That
        needs `cancelsAtMost`. Past days are ignored. Repeating the request returns the same response.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
        - name: cancelsAtMost
          in: query
          description: >-
            How many orders, bookings and pickups the added days may move or cancel in all. `listHolidayOrders`,
            `listHolidayBookings` and `listHolidayPickups` list them. Default: 0.
          schema: {type: integer, format: int32, minimum: 0, maximum: 1000000}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/HolidayList'}
            example: {items: [{date: '2027-01-01', name: New Year}]}
      responses:
        '200':
          description: The holidays as they are now.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HolidayList'}
              example: {items: [{date: '2027-01-01', name: New Year}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409':
          description: 'Nothing was changed, because the added days affect more than `cancelsAtMost` allows (`bookings_affected`).'
          content:
            application/problem+json:
              schema: {$ref: '#/components/schemas/Problem'}
              example: {type: 'urn:yike:problem:bookings_affected', title: 'The new holidays affect orders, bookings or pickups', status: 409, code: bookings_affected, fields: [{field: cancelsAtMost, code: bookings_now, message: '2'}]}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/holiday-import-trials:
    post:
      tags: [Holidays]
      operationId: readHolidayCalendar
      summary: Read the holidays of an iCalendar file
      description: >-
        Returns the days of the file's all-day events from today until two years ahead, including yearly repetitions.
        It saves nothing: send the days that you want to `setHolidays`. The file may have 2 MB.
      requestBody:
        required: true
        content:
          text/calendar:
            schema: {type: string, format: binary}
            example: |
              BEGIN:VCALENDAR
              BEGIN:VEVENT
              DTSTART;VALUE=DATE:20270101
              SUMMARY:New Year
              END:VEVENT
              END:VCALENDAR
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        '200':
          description: The days that the file has.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CalendarReading'}
              example: {items: [{date: '2027-01-01', name: New Year}], skipped: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/CalendarUnreadable'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/rulebook:
    get:
      tags: [Rules]
      operationId: getRulebook
      summary: Read the rulebook
      security: []
      responses:
        '200':
          description: The outlets that a circle needs, their maximum walking times, and the requirements for each grade.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rulebook'}
              example: {version: 2, changedAt: '2026-12-01T08:00:00Z', rules: {name: Default, categories: [{code: pharmacy, name: {zh: 药店, en: Pharmacy}, tier: basic, minutes: 8, providedBy: [medicine], aliases: [药店, 药房], source: 商办流通函〔2021〕247号}], grades: [{code: basic, name: {zh: 基础型, en: Basic}, basicAtLeast: 1, qualityAtLeast: 0}], walking: {metresPerSecond: 1.17, elderMetresPerSecond: 0.8}, liveness: {halfLifeDays: 180, aliveFrom: 0.5, checkFrom: 0.25}, surveys: {askAfterDays: 30, openDays: 14, answersAtLeast: 30, satisfiedPercent: 90}, ordersShare: 0.3, sources: [{title: 商办流通函〔2021〕247号}]}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Rules]
      operationId: editRulebook
      summary: Replace the rulebook
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IfMatch'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CityRules'}
            example: {name: Default, categories: [{code: pharmacy, name: {zh: 药店, en: Pharmacy}, tier: basic, minutes: 8, providedBy: [medicine], aliases: [药店, 药房], source: 商办流通函〔2021〕247号}], grades: [{code: basic, name: {zh: 基础型, en: Basic}, basicAtLeast: 1, qualityAtLeast: 0}], walking: {metresPerSecond: 1.17, elderMetresPerSecond: 0.8}, liveness: {halfLifeDays: 180, aliveFrom: 0.5, checkFrom: 0.25}, surveys: {askAfterDays: 30, openDays: 14, answersAtLeast: 30, satisfiedPercent: 90}, ordersShare: 0.3, sources: [{title: 商办流通函〔2021〕247号}]}
      responses:
        '200':
          description: The new rules apply immediately.
          headers:
            ETag: {$ref: '#/components/headers/ETag'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Rulebook'}
              example: {version: 2, changedAt: '2026-12-01T08:00:00Z', rules: {name: Default, categories: [{code: pharmacy, name: {zh: 药店, en: Pharmacy}, tier: basic, minutes: 8, providedBy: [medicine], aliases: [药店, 药房], source: 商办流通函〔2021〕247号}], grades: [{code: basic, name: {zh: 基础型, en: Basic}, basicAtLeast: 1, qualityAtLeast: 0}], walking: {metresPerSecond: 1.17, elderMetresPerSecond: 0.8}, liveness: {halfLifeDays: 180, aliveFrom: 0.5, checkFrom: 0.25}, surveys: {askAfterDays: 30, openDays: 14, answersAtLeast: 30, satisfiedPercent: 90}, ordersShare: 0.3, sources: [{title: 商办流通函〔2021〕247号}]}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '412': {$ref: '#/components/responses/Stale'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/population-imports:
    post:
      tags: [People]
      operationId: importPopulation
      summary: Import population data
      description: |-
        The file has one line per cell or building, with `people`. Alternatively, with `community`, `communityPeople` and `floorArea`, a community's population is distributed over its buildings by floor area. An optional `district` (街道) enables coverage figures per district.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: 'Coordinate system of the file. Default: the one that the file names, otherwise `wgs84`. In a city whose usual datum is another, as in China, the file or the request must name it. A value that contradicts the file is rejected (`datum_conflict`).', schema: {type: string, enum: [wgs84, gcj02, bd09]}}
        - {name: trial, in: query, description: 'Dry run: validates the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: 'common.yaml#/components/parameters/ListSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListCoordinates'}
        - {$ref: 'common.yaml#/components/parameters/ListPartial'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              lat,lng,people
              31.2304,121.4737,240
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '201':
          description: The import replaces the previous population data.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Population'}
              example: {people: 60000, places: 812, importedAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: '#/components/responses/NoTable'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/spaces:
    get:
      tags: [Sites]
      operationId: listSpaces
      summary: List vacant spaces
      responses:
        '200':
          description: Newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceList'}
              example: {items: [{spaceId: 0193a000-0000-7000-8000-000000000003, name: 柳巷 48 号空亭, point: {lat: 31.2304, lng: 121.4737}, squareMetres: 18, categories: [pharmacy]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Sites]
      operationId: addSpace
      summary: Add a vacant space
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSpace'}
            example: {name: 柳巷 48 号空亭, point: {lat: 31.2304, lng: 121.4737}, squareMetres: 18, categories: [pharmacy]}
      responses:
        '201':
          description: Added.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Space'}
              example: {spaceId: 0193a000-0000-7000-8000-000000000003, name: 柳巷 48 号空亭, point: {lat: 31.2304, lng: 121.4737}, squareMetres: 18, categories: [pharmacy]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/spaces/{spaceId}:
    parameters:
      - {$ref: '#/components/parameters/SpaceId'}
    delete:
      tags: [Sites]
      operationId: removeSpace
      summary: Remove a vacant space
      responses:
        '204':
          description: Removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/space-imports:
    post:
      tags: [Sites]
      operationId: importSpaces
      summary: Import vacant spaces
      description: |-
        Accepts delimited text (such as CSV), `.xlsx` or `.xls`, with a name or an address, and a location. A row is an existing space if that has the same name and lies within 150 m. The row of a removed space is skipped.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: 'Coordinate system of the file. Default: the one that the file names, otherwise `wgs84`. In a city whose usual datum is another, as in China, the file or the request must name it. A value that contradicts the file is rejected (`datum_conflict`).', schema: {type: string, enum: [wgs84, gcj02, bd09]}}
        - {name: trial, in: query, description: 'Dry run: validates the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: 'common.yaml#/components/parameters/ListSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListCoordinates'}
        - {$ref: 'common.yaml#/components/parameters/ListPartial'}
        - {$ref: 'common.yaml#/components/parameters/ListExisting'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              名称,地址,经度,纬度,面积,可开业态
              柳巷 48 号空亭,柳巷 48 号,121.4783,31.2285,18,药店
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '201':
          description: The spaces that have a location are imported.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SpaceImport'}
              example: {added: 38, known: 4, unplaced: [17, 21]}
        '400': {$ref: '#/components/responses/NoTable'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/place-searches:
    post:
      tags: [Places]
      operationId: searchPlaces
      summary: Suggest places for a typed address
      description: |-
        Searches the city's address list, the street extract and the active outlets, then the address provider if one is configured. The text may be incomplete, abbreviated, without accents, in pinyin or its initials, and may have a typo. Nothing is stored; the method is POST so that no address appears in an access log.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PlaceSearch'}
            example: {text: 桂影里三号楼2单元501, near: {lat: 31.2304, lng: 121.4737}}
      responses:
        '200':
          description: The matching places, best first. The list is empty if nothing matches.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundPlaceList'}
              example: {items: [{name: 桂影里3号楼, address: 桂影街18号, kind: building, point: {lat: 31.2307, lng: 121.4739, datum: wgs84}, source: list, detail: 2单元501, distanceMetres: 38}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/place-lookups:
    post:
      tags: [Places]
      operationId: lookUpPlaces
      summary: Find the addresses at a location
      description: |-
        Reverse geocoding. Returns places within 150 m. A house or building within 40 m comes before nearer streets and outlets. Nothing is stored.
      security: []
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/PlaceLookup'}
            example: {point: {lat: 31.2307, lng: 121.474}}
      responses:
        '200':
          description: The places at the location, the most likely address first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/FoundPlaceList'}
              example: {items: [{name: 桂影里3号楼, address: 桂影街18号, kind: building, point: {lat: 31.2307, lng: 121.4739, datum: wgs84}, source: list, distanceMetres: 10}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/address-list:
    get:
      tags: [Places]
      operationId: getAddressList
      summary: Get the size of the city's address list
      responses:
        '200':
          description: The number of entries, and the time of their import.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AddressList'}
              example: {entries: 1240, importedAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    delete:
      tags: [Places]
      operationId: clearAddressList
      summary: Remove all entries of the city's address list
      responses:
        '204':
          description: The list is empty.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/address-imports:
    post:
      tags: [Places]
      operationId: importAddresses
      summary: Import the city's list of estates and buildings
      description: |-
        Accepts delimited text (such as CSV), `.xlsx` or `.xls`. A row has a location and an estate, a building or an address. The file replaces the whole list.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: 'Coordinate system of the file. Default: the one that the file names, otherwise `wgs84`. In a city whose usual datum is another, as in China, the file or the request must name it. A value that contradicts the file is rejected (`datum_conflict`).', schema: {type: string, enum: [wgs84, gcj02, bd09]}}
        - {name: trial, in: query, description: 'Dry run: validates the file and changes nothing. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
        - {$ref: 'common.yaml#/components/parameters/ListSheet'}
        - {$ref: 'common.yaml#/components/parameters/ListRows'}
        - {$ref: 'common.yaml#/components/parameters/ListCoordinates'}
        - {$ref: 'common.yaml#/components/parameters/ListPartial'}
      requestBody:
        required: true
        content:
          text/csv:
            schema: {type: string, format: binary}
            example: |
              小区,楼栋,地址,经度,纬度
              桂影里,3号楼,桂影街18号,121.4783,31.2285
          application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
            schema: {type: string, format: binary}
          application/vnd.ms-excel:
            schema: {type: string, format: binary}
      responses:
        '201':
          description: The rows that have a location are the new list.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/AddressImport'}
              example: {entries: 1240, replaced: 1198}
        '400': {$ref: '#/components/responses/NoTable'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/reach:
    get:
      tags: [Reach]
      operationId: getReach
      summary: Get the walking reach from a location
      security: []
      parameters:
        - {$ref: '#/components/parameters/LatRequired'}
        - {$ref: '#/components/parameters/LngRequired'}
        - {$ref: '#/components/parameters/Pace'}
      responses:
        '200':
          description: The walking time to the nearest active outlet of each category.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlaceReach'}
              example: {point: {lat: 31.2304, lng: 121.4737}, pace: usual, isEstimated: false, categories: [{category: pharmacy, minutes: 6, state: served, outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/walks:
    get:
      tags: [Reach]
      operationId: listWalks
      x-complete: true
      summary: Get the walking times from a location to others
      description: Uses the same streets and walking speeds as `GET /v1/reach`.
      security: []
      parameters:
        - {$ref: '#/components/parameters/LatRequired'}
        - {$ref: '#/components/parameters/LngRequired'}
        - {name: to, in: query, required: true, description: 'Up to 100 destinations as `lat,lng` in WGS 84 degrees, separated by semicolons.', schema: {type: string, minLength: 3, maxLength: 5000, pattern: '^[0-9.,;-]+$'}, example: '31.2321,121.4781;31.2289,121.4712'}
        - {$ref: '#/components/parameters/Pace'}
      responses:
        '200':
          description: One walk for each destination, in the same order.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WalkList'}
              example: {items: [{metres: 610, minutes: 9, isEstimated: false}, {metres: 380, minutes: 6, isEstimated: false}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coverage:
    get:
      tags: [Reach]
      operationId: getCoverage
      summary: Get the population coverage
      description: |-
        `minutes` applies to all categories. By default, each category uses its own limit from the rulebook.
      parameters:
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/Days'}
      responses:
        '200':
          description: The coverage of each category in the rulebook.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Coverage'}
              example: {pace: usual, days: 90, people: 60000, streetsAsOf: '2026-11-01T00:00:00Z', peopleAsOf: '2026-12-01T08:00:00Z', isEstimated: false, categories: [{category: pharmacy, minutes: 15, outlets: 6, reached: 55860, unknown: 300, reachedPercent: 93.1, unmet: [{remedy: open_outlet, cases: 28}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coverage-history:
    get:
      tags: [Reach]
      operationId: getCoverageHistory
      summary: Get the daily coverage history by district
      description: Uses the usual walking pace and the time limit that applied on each day.
      parameters:
        - {name: category, in: query, required: true, description: A category of the rulebook., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Days'}
      responses:
        '200':
          description: The whole city first, then the districts from the population file, lowest coverage first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CoverageHistory'}
              example: {category: pharmacy, targetPercent: 95, districts: [{people: 60000, days: [{day: '2026-11-30', reachedPercent: 91.2}, {day: '2026-12-01', reachedPercent: 93.1}]}, {name: 北门街道, people: 8000, days: [{day: '2026-12-01', reachedPercent: 12.5}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/gaps:
    get:
      tags: [Reach]
      operationId: getGaps
      summary: Get the coverage gaps of a category
      description: |-
        Cells are 0.0025° wide. A cell with fewer than 5 cases is reported only in `squares`, combined with the other cells of its 0.01° square.
      parameters:
        - {name: category, in: query, required: true, description: A category of the rulebook., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/Days'}
        - {name: bbox, in: query, description: 'Bounding box: west, south, east, north.', schema: {type: string, maxLength: 80, pattern: '^-?[0-9.]{1,18}(,-?[0-9.]{1,18}){3}$'}, example: '121.45,31.21,121.49,31.25'}
      responses:
        '200':
          description: The map of one category.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GapMap'}
              example: {category: pharmacy, minutes: 15, pace: usual, days: 90, isEstimated: false, people: 60000, reached: 55860, unknown: 300, cells: [{point: {lat: 31.2304, lng: 121.4737}, people: 1240, minutes: 19, state: far, unmet: [{remedy: open_outlet, cases: 28}]}], squares: [{point: {lat: 31.2304, lng: 121.4737}, unmet: [{remedy: longer_hours, cases: 3}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/population:
    get:
      tags: [Gap map]
      operationId: getPopulation
      summary: Get the population's source and the homes on the map
      responses:
        '200':
          description: The current population, and the homes that an estimate would use.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PopulationStatus'}
              example: {source: estimate, people: 40000, asOf: '2026-12-01T08:00:00Z', districts: [], map: {bounds: {south: 41.14, west: -8.62, north: 41.16, east: -8.59}, method: buildings, certainHomes: 307, possibleHomes: 5191, streetMetres: 23000, streetMetresWithoutBuildings: 6000}}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/population-estimates:
    post:
      tags: [Gap map]
      operationId: estimatePopulation
      summary: Estimate the population from its total
      description: |-
        Distributes the total over the homes that the city's OpenStreetMap extract has inside the city's bounds, and imports the extract's outlets in the same transaction. It replaces an earlier estimate, and a population import replaces it. A city with a population file gets `people_imported`. Results that use it have `isPopulationEstimated`.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewPopulationEstimate'}
            example: {people: 40000}
      responses:
        '201':
          description: The estimate is now the city's population.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PopulationEstimate'}
              example: {people: 40000, homes: 5498, method: buildings, outletsAdded: 812, outletImportId: 0193a000-0000-7000-8000-000000000002}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/gap-summary:
    get:
      tags: [Gap map]
      operationId: getGapSummary
      summary: Get a category's coverage by home, and its largest gaps
      description: |-
        Distributes the people of each cell over its homes, and measures the walk from each home. `GET /v1/coverage` measures one walk for each cell, so its figures can differ.
      parameters:
        - {name: category, in: query, description: 'A category of the rulebook. Default: the basic category with the most people out of reach, among those that have an outlet. A category whose data is thin comes after the others.', schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/District'}
      responses:
        '200':
          description: Without a population, all counts are 0.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/GapSummary'}
              example: {category: pharmacy, minutes: 8, pace: usual, isEstimated: false, isPopulationEstimated: true, people: {near: 14000, within: 13500, beyond: 7000, far: 4000, unknown: 1500}, targetPercent: 95, bounds: {south: 41.14, west: -8.62, north: 41.16, east: -8.59}, categories: [{category: pharmacy, minutes: 8, outlets: 19, outOfReach: 11000, unknown: 1500}], gaps: [{rank: 1, name: São Domingos, point: {lat: 41.1425, lng: -8.6155}, people: 4100, minutes: 11, alsoMissing: [hairdresser], outline: [41141000, -8617000, 3000, 0, 0, 3000]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/homes:
    get:
      tags: [Gap map]
      operationId: getHomes
      summary: Get the homes and their walks in a bounding box
      description: |-
        Returns at most 12,000 shapes. If the box has more homes, they are combined into cells. Without `category`, the response has the homes of the map without people or walks, also before the city has a population.
      parameters:
        - {name: bbox, in: query, required: true, description: 'Bounding box: west, south, east, north.', schema: {type: string, maxLength: 80, pattern: '^-?[0-9.]{1,18}(,-?[0-9.]{1,18}){3}$'}, example: '121.45,31.21,121.49,31.25'}
        - {name: category, in: query, description: The category to whose outlets the walks are measured., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/District'}
        - {name: studyId, in: query, description: 'Adds the walks after the sites of this study have opened. The study''s category, minutes and pace replace those of the request.', schema: {type: string, format: uuid}}
      responses:
        '200':
          description: The homes, outlets and streets without buildings in the box.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/HomeMap'}
              example: {isEstimated: false, isPopulationEstimated: true, homes: [{shape: building, outline: [41141000, -8617000, 100, 0, 0, 150, -100, 0], people: 7, minutes: 11, band: beyond}], outlets: [{outletId: 0193a000-0000-7000-8000-000000000001, name: Farmácia Central, point: {lat: 41.1471, lng: -8.6112}}], streetsWithoutBuildings: [{outline: [41151000, -8601000, 400, 120]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/site-studies:
    post:
      tags: [Sites]
      operationId: studySites
      summary: Run a site study
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SiteQuestion'}
            example: {category: pharmacy, count: 3, minutes: 15}
      responses:
        '201':
          description: The sites, ordered by the gain that each adds. The same request on the same city data gives the same result.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SiteStudy'}
              example: {studyId: 0193a000-0000-7000-8000-000000000004, category: pharmacy, minutes: 15, pace: usual, people: 60000, reachedBefore: 55860, sites: [{rank: 1, spaceId: 0193a000-0000-7000-8000-000000000003, name: 柳巷 48 号空亭, point: {lat: 31.2304, lng: 121.4737}, people: 4210, cases: 28}], curve: [{count: 0, people: 55860}, {count: 1, people: 60070}], withinPercentOfBest: 0.3, spaces: 14, isEstimated: false, asOf: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/site-studies/{studyId}:
    parameters:
      - {$ref: '#/components/parameters/StudyId'}
    get:
      tags: [Sites]
      operationId: getSiteStudy
      summary: Read a study
      responses:
        '200':
          description: The study as it was computed.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SiteStudy'}
              example: {studyId: 0193a000-0000-7000-8000-000000000004, category: pharmacy, minutes: 15, pace: usual, people: 60000, reachedBefore: 55860, sites: [{rank: 1, spaceId: 0193a000-0000-7000-8000-000000000003, name: 柳巷 48 号空亭, point: {lat: 31.2304, lng: 121.4737}, people: 4210, cases: 28}], curve: [{count: 0, people: 55860}, {count: 1, people: 60070}], withinPercentOfBest: 0.3, spaces: 14, isEstimated: false, asOf: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/projects:
    get:
      tags: [Projects]
      operationId: listProjects
      summary: List needs and projects
      security: []
      parameters:
        - {name: state, in: query, description: Filters by state., schema: {$ref: '#/components/schemas/ProjectState'}}
        - {name: late, in: query, description: 'Returns only projects past their due date. Default: false.', schema: {type: boolean, default: false}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: Newest first.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/ProjectPage'}
              example: {items: [{projectId: 0193a000-0000-7000-8000-000000000005, category: pharmacy, title: A pharmacy for the north, point: {lat: 31.2304, lng: 121.4737}, state: project, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00, wishes: 15, history: [{state: need, at: '2026-12-01T08:00:00Z'}, {state: project, at: '2026-12-02T08:00:00Z'}], isLate: false, version: 2}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Projects]
      operationId: addNeed
      summary: Record a need
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewNeed'}
            example: {category: pharmacy, title: A pharmacy for the north, point: {lat: 31.2304, lng: 121.4737}}
      responses:
        '201':
          description: Recorded.
          headers:
            Location: {description: URL of the created resource., schema: {type: string}}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
              example: {projectId: 0193a000-0000-7000-8000-000000000005, category: pharmacy, title: A pharmacy for the north, point: {lat: 31.2304, lng: 121.4737}, state: project, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00, wishes: 15, history: [{state: need, at: '2026-12-01T08:00:00Z'}, {state: project, at: '2026-12-02T08:00:00Z'}], isLate: false, version: 2}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/projects/{projectId}:
    parameters:
      - {$ref: '#/components/parameters/ProjectId'}
    get:
      tags: [Projects]
      operationId: getProject
      summary: Read a project
      security: []
      responses:
        '200':
          description: The project.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
              example: {projectId: 0193a000-0000-7000-8000-000000000005, category: pharmacy, title: A pharmacy for the north, point: {lat: 31.2304, lng: 121.4737}, state: project, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00, wishes: 15, history: [{state: need, at: '2026-12-01T08:00:00Z'}, {state: project, at: '2026-12-02T08:00:00Z'}], isLate: false, version: 2}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/projects/{projectId}/steps:
    parameters:
      - {$ref: '#/components/parameters/ProjectId'}
    post:
      tags: [Projects]
      operationId: stepProject
      summary: Accept or reject a need, or correct or withdraw a project
      description: |-
        Later steps are automatic. The first sign of life of an outlet of that category at the site ends the building phase. The residents who wished for it are surveyed afterwards.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProjectStep'}
            example: {step: take_up, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00}
      responses:
        '200':
          description: The updated project.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Project'}
              example: {projectId: 0193a000-0000-7000-8000-000000000005, category: pharmacy, title: A pharmacy for the north, point: {lat: 31.2304, lng: 121.4737}, state: project, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00, wishes: 15, history: [{state: need, at: '2026-12-01T08:00:00Z'}, {state: project, at: '2026-12-02T08:00:00Z'}], isLate: false, version: 2}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/wishes:
    get:
      tags: [Wishes]
      operationId: listWishes
      summary: List wishes
      security: []
      parameters:
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
        - {$ref: '#/components/parameters/CategoryFilter'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
      responses:
        '200':
          description: The wishes, most votes first. With a location, only those within 1 km.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/WishList'}
              example: {items: [{wishId: 0193a000-0000-7000-8000-000000000006, category: pharmacy, text: A pharmacy near the north gate, point: {lat: 31.2304, lng: 121.4737}, votes: 12, state: open, madeAt: '2026-12-01T08:00:00Z'}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Wishes]
      operationId: makeWish
      summary: Create a wish
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewWish'}
            example: {category: pharmacy, text: A pharmacy near the north gate, point: {lat: 31.2304, lng: 121.4737}}
      responses:
        '201':
          description: Created, or added to an open wish of the same category within 300 m.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Wish'}
              example: {wishId: 0193a000-0000-7000-8000-000000000006, category: pharmacy, text: A pharmacy near the north gate, point: {lat: 31.2304, lng: 121.4737}, votes: 12, state: open, madeAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/wishes/{wishId}/votes:
    parameters:
      - {$ref: '#/components/parameters/WishId'}
    post:
      tags: [Wishes]
      operationId: voteForWish
      summary: Vote for a wish
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
      responses:
        '200':
          description: Counted. Repeated votes count once.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Wish'}
              example: {wishId: 0193a000-0000-7000-8000-000000000006, category: pharmacy, text: A pharmacy near the north gate, point: {lat: 31.2304, lng: 121.4737}, votes: 12, state: open, madeAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/wishes/{wishId}/merge:
    parameters:
      - {$ref: '#/components/parameters/WishId'}
    post:
      tags: [Wishes]
      operationId: mergeWish
      summary: Merge a wish into another
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WishMerge'}
            example: {into: 0193a000-0000-7000-8000-000000000006}
      responses:
        '200':
          description: The target wish, with the votes of both. A resident who voted for both counts once.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Wish'}
              example: {wishId: 0193a000-0000-7000-8000-000000000006, category: pharmacy, text: A pharmacy near the north gate, point: {lat: 31.2304, lng: 121.4737}, votes: 12, state: open, madeAt: '2026-12-01T08:00:00Z'}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/wishes/{wishId}:
    parameters:
      - {$ref: '#/components/parameters/WishId'}
    delete:
      tags: [Wishes]
      operationId: removeWish
      summary: Remove a wish
      description: |-
        Closes the wish and deletes its text, for example because it is abusive or names a person. Its voters are not notified.
      responses:
        '204':
          description: The wish is removed.
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/surveys:
    get:
      tags: [Surveys]
      operationId: listSurveys
      summary: List surveys
      description: |-
        A resident who sends their home location may also be sampled for surveys about new outlets within their reach. The location is not stored.
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
      responses:
        '200':
          description: The surveys addressed to the resident, or all surveys for an operator.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/SurveyList'}
              example: {items: [{surveyId: 0193a000-0000-7000-8000-000000000007, question: 'Is the new pharmacy what you wished for?', projectId: 0193a000-0000-7000-8000-000000000005, closesAt: '2027-02-14T08:00:00Z', answers: 50, satisfied: 46, satisfiedPercent: 92, from: 81, to: 97, verdict: satisfied}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    post:
      tags: [Surveys]
      operationId: addSurvey
      summary: Create a survey
      description: |-
        A project survey is addressed to the residents who wished for the project and to a sample of those who live within its reach. A circle survey is addressed to all residents.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/NewSurvey'}
            example: {question: 'Is the new pharmacy what you wished for?', projectId: 0193a000-0000-7000-8000-000000000005}
      responses:
        '201':
          description: Created.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Survey'}
              example: {surveyId: 0193a000-0000-7000-8000-000000000007, question: 'Is the new pharmacy what you wished for?', projectId: 0193a000-0000-7000-8000-000000000005, closesAt: '2027-02-14T08:00:00Z', answers: 50, satisfied: 46, satisfiedPercent: 92, from: 81, to: 97, verdict: satisfied}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '409': {$ref: '#/components/responses/KeyInProgress'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/surveys/{surveyId}/answers:
    parameters:
      - {$ref: '#/components/parameters/SurveyId'}
    post:
      tags: [Surveys]
      operationId: answerSurvey
      summary: Answer a survey
      description: |-
        Only residents to whom the survey is addressed may answer. A resident who was sampled by home location must send that location again.
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/SurveyAnswer'}
            example: {satisfied: true}
      responses:
        '200':
          description: Recorded. Only each resident's latest answer counts.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Survey'}
              example: {surveyId: 0193a000-0000-7000-8000-000000000007, question: 'Is the new pharmacy what you wished for?', projectId: 0193a000-0000-7000-8000-000000000005, closesAt: '2027-02-14T08:00:00Z', answers: 50, satisfied: 46, satisfiedPercent: 92, from: 81, to: 97, verdict: satisfied}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '409': {$ref: '#/components/responses/NotNow'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '422': {$ref: '#/components/responses/Refused'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/circles:
    get:
      tags: [Circles]
      operationId: listCircles
      x-complete: true
      summary: List circles
      security: []
      responses:
        '200':
          description: The circles, sorted by name.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/CircleList'}
              example: {items: [{circleId: north-gate, name: {zh: 北门, en: North Gate}, point: {lat: 31.2304, lng: 121.4737}, minutes: 15, version: 4, at: '2026-12-01T08:00:00Z', rulebookVersion: 2, grade: basic, basicPresent: 15, basicOf: 15, qualityPresent: 9, qualityOf: 12, people: 8100, unknownPercent: 2, categories: [{category: pharmacy, tier: basic, outlets: 2}], satisfaction: {answers: 50, satisfiedPercent: 92, from: 81, to: 97}, versions: [{version: 4, at: '2026-12-01T08:00:00Z', grade: basic}]}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/circles/{circleId}:
    parameters:
      - {$ref: '#/components/parameters/CircleId'}
    get:
      tags: [Circles]
      operationId: getCircle
      summary: Read a circle
      security: []
      parameters:
        - {$ref: '#/components/parameters/CircleVersion'}
      responses:
        '200':
          description: The current or the requested version of the circle.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Circle'}
              example: {circleId: north-gate, name: {zh: 北门, en: North Gate}, point: {lat: 31.2304, lng: 121.4737}, minutes: 15, version: 4, at: '2026-12-01T08:00:00Z', rulebookVersion: 2, grade: basic, basicPresent: 15, basicOf: 15, qualityPresent: 9, qualityOf: 12, people: 8100, unknownPercent: 2, categories: [{category: pharmacy, tier: basic, outlets: 2}], satisfaction: {answers: 50, satisfiedPercent: 92, from: 81, to: 97}, versions: [{version: 4, at: '2026-12-01T08:00:00Z', grade: basic}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
    put:
      tags: [Circles]
      operationId: putCircle
      summary: Create or replace a circle
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CircleEdit'}
            example: {name: {zh: 北门, en: North Gate}, point: {lat: 31.2304, lng: 121.4737}, minutes: 15}
      responses:
        '200':
          description: Saved and graded.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Circle'}
              example: {circleId: north-gate, name: {zh: 北门, en: North Gate}, point: {lat: 31.2304, lng: 121.4737}, minutes: 15, version: 4, at: '2026-12-01T08:00:00Z', rulebookVersion: 2, grade: basic, basicPresent: 15, basicOf: 15, qualityPresent: 9, qualityOf: 12, people: 8100, unknownPercent: 2, categories: [{category: pharmacy, tier: basic, outlets: 2}], satisfaction: {answers: 50, satisfiedPercent: 92, from: 81, to: 97}, versions: [{version: 4, at: '2026-12-01T08:00:00Z', grade: basic}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '413': {$ref: 'common.yaml#/components/responses/BodyTooLarge'}
        '415': {$ref: 'common.yaml#/components/responses/UnsupportedMediaType'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/circles/{circleId}/table:
    parameters:
      - {$ref: '#/components/parameters/CircleId'}
    get:
      tags: [Circles]
      operationId: getCircleTable
      summary: Export a circle as CSV
      security: []
      parameters:
        - {$ref: '#/components/parameters/CircleVersion'}
      responses:
        '200':
          description: One row per category.
          content:
            text/csv:
              schema: {type: string}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '404': {$ref: 'common.yaml#/components/responses/NotFound'}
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
              example: {wishes: [], votes: [], answers: [], sightings: []}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '401': {$ref: 'common.yaml#/components/responses/Unauthorized'}
        '403': {$ref: 'common.yaml#/components/responses/Forbidden'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
components:
  headers:
    ETag: {description: 'Version of the representation, for `If-Match`.', schema: {type: string}, example: '"7"'}
  parameters:
    OutletId: {name: outletId, in: path, required: true, description: The outlet., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    FileColumns:
      name: columns
      in: query
      description: >-
        Assigns the file's columns by position, separated by commas: one of `reading.fields`, `ignore`, or `auto` to go by the heading. Columns after the last entry are `auto`.
        With this parameter, a file with unknown, missing or repeated headings is read instead of refused, so that a dry run with `auto` returns its columns.
      schema: {type: string, maxLength: 4000, pattern: '^[A-Za-z,]+$'}
    FileDecimalMark:
      name: decimalMark
      in: query
      description: "How to read a number such as `1.250`: `point` or `comma` is the decimal mark. Default: what the file's other numbers show, else the custom of the city's country."
      schema: {type: string, pattern: '^(point|comma)$'}
    FileEncoding:
      name: encoding
      in: query
      description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content. Text that does not decode is refused with `encoding_unclear`."
      schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}
    ImportId: {name: importId, in: path, required: true, description: The import., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    SpaceId: {name: spaceId, in: path, required: true, description: ID of the space., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    StudyId: {name: studyId, in: path, required: true, description: ID of the study., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    ProjectId: {name: projectId, in: path, required: true, description: The project., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    WishId: {name: wishId, in: path, required: true, description: ID of the wish., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    SurveyId: {name: surveyId, in: path, required: true, description: ID of the survey., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    ResidentId: {name: residentId, in: path, required: true, description: ID of the resident., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    OnBehalfOf: {name: residentId, in: query, description: 'The resident for whom an agent acts, with their consent. Residents omit it.', schema: {type: string, format: uuid}}
    Line: {name: line, in: path, required: true, description: 'Line number in the file, as a spreadsheet shows it.', schema: {type: integer, format: int64, minimum: 1, maximum: 10000000}, example: 17}
    CircleId: {name: circleId, in: path, required: true, description: Short name of the circle., schema: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$'}, example: north-gate}
    CircleVersion: {name: version, in: query, description: 'Version of the circle to return. Default: the current version.', schema: {type: integer, format: int32, minimum: 1, maximum: 1000000}}
    Lat: {name: lat, in: query, description: Latitude in WGS 84 degrees. Requires `lng`., schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
    Lng: {name: lng, in: query, description: Longitude in WGS 84 degrees. Requires `lat`., schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
    LatRequired: {name: lat, in: query, required: true, description: 'Coordinate of the location, in WGS 84 degrees.', schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
    LngRequired: {name: lng, in: query, required: true, description: 'Coordinate of the location, in WGS 84 degrees.', schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
    CategoryFilter: {name: category, in: query, description: Filters by category., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
    Minutes: {name: minutes, in: query, description: 'Maximum walking time, in minutes.', schema: {type: integer, format: int32, minimum: 1, maximum: 60}, example: 15}
    Pace: {name: pace, in: query, description: 'Walking pace: `usual` or `elder`.', schema: {$ref: '#/components/schemas/Pace'}}
    District: {name: district, in: query, description: 'Counts only the homes of this district of the population file. Default: the whole city.', schema: {type: string, minLength: 1, maxLength: 120}}
    Days: {name: days, in: query, description: 'Period in which unmet demand is counted, in days: 7, 30, 90 or 365. Default: 90.', schema: {type: integer, format: int32, minimum: 7, maximum: 365, default: 90}}
  responses:
    CalendarUnreadable:
      description: '`calendar_unreadable`: the file is not iCalendar, is damaged or has too many events. `detail` says which.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:calendar_unreadable', title: The file is not a readable iCalendar file, status: 422, code: calendar_unreadable}
    Stale:
      description: The resource has changed since it was read (`stale`); read it again.
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            stale: {value: {type: 'urn:yike:problem:stale', title: The resource has changed since it was read, status: 412, code: stale}}
    KeyInProgress:
      description: The first request with this key is in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}
    NoTable:
      description: The body is not a table, its header lacks required columns or a question needs an answer (`malformed_request`), or a parameter is not valid (`validation_failed`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            malformed_request: {value: {type: 'urn:yike:problem:malformed_request', title: 'The request is malformed', status: 400, code: malformed_request}}
    NotNow:
      description: 'The request conflicts with the current state: the line is already resolved (`line_decided`), the wish is closed (`wish_closed`), the project''s state does not allow the step (`step_not_possible`), the survey has ended (`survey_over`), the outlet has no other source (`only_source`), or the first request with this key is in progress (`idempotency_key_in_progress`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            line_decided: {value: {type: 'urn:yike:problem:line_decided', title: The line is not marked for review, status: 409, code: line_decided}}
            wish_closed: {value: {type: 'urn:yike:problem:wish_closed', title: 'The wish is closed', status: 409, code: wish_closed}}
            step_not_possible: {value: {type: 'urn:yike:problem:step_not_possible', title: The project's state does not allow this step, status: 409, code: step_not_possible}}
            only_source: {value: {type: 'urn:yike:problem:only_source', title: The outlet has no other source, status: 409, code: only_source}}
            idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: A request with this Idempotency-Key is in progress, status: 409, code: idempotency_key_in_progress}}
            survey_over: {value: {type: 'urn:yike:problem:survey_over', title: The survey has ended, status: 409, code: survey_over}}
    Refused:
      description: 'The request violates a rule: the key was used with another request (`idempotency_key_reused`); the file names another coordinate system than `datum` (`datum_conflict`); the category is not in the rulebook (`category_unknown`); the outlet (`outlet_unknown`), outlet source (`source_unknown`), space (`space_unknown`), project (`project_unknown`), study (`study_unknown`), circle (`circle_unknown`) or wish (`wish_unknown`) does not exist; no vacant space suits the category (`no_space`); no population data is imported (`people_unknown`); an estimate would replace a population file (`people_imported`); the city''s map has no homes or residential streets (`homes_unknown`); the rules are inconsistent (`rules_invalid`, with the error as the code of its field); opening hours overlap (`hours_overlap`); the resident is not specified (`resident_required`) or has not consented (`resident_unknown`); no line of the file was imported (`nothing_imported`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: The Idempotency-Key was used with a different request, status: 422, code: idempotency_key_reused}}
            category_unknown: {value: {type: 'urn:yike:problem:category_unknown', title: 'The rulebook has no such category', status: 422, code: category_unknown}}
            outlet_unknown: {value: {type: 'urn:yike:problem:outlet_unknown', title: 'No such outlet', status: 422, code: outlet_unknown}}
            source_unknown: {value: {type: 'urn:yike:problem:source_unknown', title: 'The outlet has no such source', status: 422, code: source_unknown}}
            resident_unknown: {value: {type: 'urn:yike:problem:resident_unknown', title: 'No such resident', status: 422, code: resident_unknown}}
            space_unknown: {value: {type: 'urn:yike:problem:space_unknown', title: No such vacant space, status: 422, code: space_unknown}}
            project_unknown: {value: {type: 'urn:yike:problem:project_unknown', title: 'No such project', status: 422, code: project_unknown}}
            study_unknown: {value: {type: 'urn:yike:problem:study_unknown', title: 'No such study', status: 422, code: study_unknown}}
            circle_unknown: {value: {type: 'urn:yike:problem:circle_unknown', title: 'No such circle', status: 422, code: circle_unknown}}
            wish_unknown: {value: {type: 'urn:yike:problem:wish_unknown', title: 'No such wish', status: 422, code: wish_unknown}}
            no_space: {value: {type: 'urn:yike:problem:no_space', title: No vacant space suits this category, status: 422, code: no_space}}
            people_unknown: {value: {type: 'urn:yike:problem:people_unknown', title: No population data has been imported, status: 422, code: people_unknown}}
            people_imported: {value: {type: 'urn:yike:problem:people_imported', title: The city has a population file, status: 422, code: people_imported}}
            homes_unknown: {value: {type: 'urn:yike:problem:homes_unknown', title: The city's map has no homes or residential streets, status: 422, code: homes_unknown}}
            rules_invalid: {value: {type: 'urn:yike:problem:rules_invalid', title: 'The rules contradict each other', status: 422, code: rules_invalid}}
            hours_overlap: {value: {type: 'urn:yike:problem:hours_overlap', title: 'Opening hours overlap', status: 422, code: hours_overlap}}
            resident_required: {value: {type: 'urn:yike:problem:resident_required', title: The resident must be specified, status: 422, code: resident_required}}
            datum_conflict: {value: {type: 'urn:yike:problem:datum_conflict', title: The file names another coordinate system, status: 422, code: datum_conflict}}
            nothing_imported: {value: {type: 'urn:yike:problem:nothing_imported', title: No line of the file was imported, status: 422, code: nothing_imported}}
  schemas:
    CategoryCode: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9_]{1,39}$', description: 'A category of the rulebook.', example: pharmacy}
    Skill: {type: string, minLength: 2, maxLength: 60, pattern: '^[a-z][a-z0-9_.]{1,59}$', description: 'A service or amenity of an outlet, such as `repair.shoes`, `pay.bills` or `rest.water`.', example: repair.shoes}
    OutletState: {type: string, description: '`to_check`: no recent sign of life. `doubtful`: no sign of life for so long that the outlet does not count towards grades.', enum: [alive, to_check, doubtful, closed]}
    SignKind: {type: string, description: 'Kind of the latest sign of life. `registered`: found in a register. `listed`: reported by the outlet itself.', enum: [order_done, booking_done, drop_off_done, inspected, seen, registered, listed]}
    SourceKind: {type: string, description: The kind of source that reported an outlet., enum: [register, store, facility, recycling_point, operator, resident]}
    LineVerdict: {type: string, description: The result of importing a line., enum: [taken, review, refused]}
    Tier: {type: string, description: Basic (基本保障类) or quality (品质提升类) tier., enum: [basic, quality]}
    Provider: {type: string, description: 'What on the platform automatically counts as this category: any store, a store with this capability, a shared room or tool, or a recycling point.', enum: [store, breakfast, fresh, medicine, parcels, printing, repairs, room, tool, recycling_point]}
    Pace: {type: string, description: Walking pace. The rulebook defines the speed of each., enum: [usual, elder]}
    ReachState: {type: string, description: '`unknown`: the location is at the edge of the map, or too far from any street.', enum: [served, far, unknown]}
    Remedy: {type: string, description: 'What would have met the demand: an outlet, longer hours, stock, staff and couriers, or shared rooms and tools.', enum: [open_outlet, longer_hours, more_stock, more_hands, more_rooms]}
    ProjectState: {type: string, description: '`answered`: rejected or withdrawn, with a reason.', enum: [need, answered, project, opened, satisfied]}
    Day: {type: string, description: 'A day of the week.', enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}
    ClockTime: {type: string, pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$', description: Local time in the city's time zone., example: '07:00'}
    Opening:
      type: object
      additionalProperties: false
      description: An opening period. If `closes` is not after `opens`, it is on the next day.
      required: [opens, closes]
      properties:
        opens: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the city''s time zone.'}
        closes: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the city''s time zone. If it is not after `opens`, it is on the next day.'}
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime', description: 'The opening time, in the city''s time zone.'}
        closes: {$ref: '#/components/schemas/ClockTime', description: 'The closing time, in the city''s time zone. If it is not after `opens`, it is on the next day.'}
    OutletHoursException:
      type: object
      additionalProperties: false
      description: Replaces the opening periods of that date. An empty list means closed all day.
      required: [date, openings]
      properties:
        date: {type: string, format: date, description: 'The date, in the city''s time zone.'}
        openings: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/Opening'}, description: The opening periods on that date. An empty list means closed.}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly]
      properties:
        weekly: {type: array, maxItems: 56, items: {$ref: '#/components/schemas/WeeklyOpening'}, description: The regular opening periods. A day without a period is closed.}
        exceptions: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/OutletHoursException'}, description: 'Dates on which other periods replace the weekly ones. Default: none.'}
    Words:
      type: object
      additionalProperties: false
      description: A text in Chinese and English.
      required: [zh, en]
      properties:
        zh: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The text in Chinese.}
        en: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The text in English.}
    OutletStop:
      type: object
      additionalProperties: false
      description: Location and hours of a mobile outlet's stop. Entries within 30 m of each other, or within 150 m under one name, count as one stop with all their times.
      required: [point, hours]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the stop.}
        place: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the location.}
        hours: {$ref: '#/components/schemas/Hours', description: When the outlet is at this stop.}
        closedUntil: {type: string, format: date, description: 'The last day on which the outlet skips this stop. Default: none.'}
        discontinued: {type: boolean, description: 'Whether the outlet no longer serves this stop. Default: false.'}
        reportedMissing: {type: boolean, description: 'Whether a resident did not find the outlet here, and no operator has checked since. Returned only when a single outlet is read, and ignored in requests.'}
    OutletEdit:
      type: object
      additionalProperties: false
      required: [name, point, categories]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the outlet.}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language. Search finds both names. Omit it to keep the current value; send an empty string to remove it.'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The street address.}
        secondAddress: {type: string, maxLength: 200, description: 'The address in a second language. Omit it to keep the current value, unless `address` changes; send an empty string to remove it.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the outlet.}
        categories: {type: array, minItems: 1, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}, description: The rulebook categories that the outlet belongs to.}
        skills: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Skill'}, description: 'What the outlet repairs, lends or offers at its counter, and its amenities.'}
        phone: {type: string, minLength: 1, maxLength: 40, pattern: '^.*\S.*$', description: The outlet's phone number.}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: Floor area in square metres.}
        hours: {$ref: '#/components/schemas/Hours', description: 'The opening hours. Absent if unknown. For a mobile outlet only the exceptions count, and they limit all its stops on their dates.'}
        stops: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/OutletStop'}, description: Stops of a mobile outlet. It serves each stop only during that stop's hours.}
        closedUntil: {type: string, format: date, description: End of a temporary closure. The outlet does not become doubtful before then.}
    Sign:
      type: object
      additionalProperties: false
      required: [kind, at]
      properties:
        kind: {$ref: '#/components/schemas/SignKind'}
        at: {type: string, format: date-time, description: When the sign of life was observed.}
    Outlet:
      type: object
      additionalProperties: false
      required: [outletId, name, point, categories, skills, stops, state, confidence, sources, version]
      properties:
        outletId: {type: string, format: uuid, description: The ID of the outlet.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the outlet.}
        secondName: {type: string, maxLength: 120, description: 'The name in a second language, if any.'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The street address.}
        secondAddress: {type: string, maxLength: 300, description: 'The address in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the outlet.}
        categories: {type: array, minItems: 1, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}, description: The rulebook categories that the outlet belongs to.}
        skills: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Skill'}, description: 'What the outlet repairs, lends or offers at its counter, and its amenities.'}
        phone: {type: string, minLength: 1, maxLength: 40, pattern: '^.*\S.*$', description: The outlet's phone number.}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: Floor area in square metres.}
        hours: {$ref: '#/components/schemas/Hours', description: The opening hours. Absent if unknown.}
        stops: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/OutletStop'}, description: Stops of a mobile outlet. It serves each stop only during that stop's hours.}
        closedUntil: {type: string, format: date, description: End of a temporary closure. The outlet does not become doubtful before then.}
        state: {$ref: '#/components/schemas/OutletState'}
        confidence: {type: number, format: double, minimum: 0, maximum: 1, description: 'Confidence that the outlet still exists, from 0 to 1.'}
        lastSign: {$ref: '#/components/schemas/Sign', description: 'The latest sign of life, if any.'}
        sources: {type: array, maxItems: 6, items: {type: string, enum: [register, store, facility, recycling_point, operator, resident]}, description: The kinds of sources that reported the outlet.}
        saidBy: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/OutletStatement'}, description: The record from each source. Returned only when a single outlet is read.}
        storeId: {type: string, format: uuid, description: 'ID of the store, if the outlet takes orders on the platform.'}
        chain: {type: boolean, description: Whether the outlet belongs to a chain.}
        stop: {$ref: '#/components/schemas/OutletStop', description: 'Only for a mobile outlet in a search with a location: the stop that `isOpen` and `distanceMetres` refer to. It has all the times of that place, limited by the exceptions and the `closedUntil` of the outlet.'}
        isOpen: {type: boolean, description: 'Whether the outlet is open now, or at the requested time. Absent if its hours are unknown.'}
        distanceMetres: {type: integer, format: int32, minimum: 0, maximum: 40000000, description: 'Distance from the requested location, in metres.'}
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'The version number, which increases with each change.'}
    OutletStatement:
      type: object
      additionalProperties: false
      description: One source's record of an outlet.
      required: [sourceId, source, saidAt]
      properties:
        sourceId: {type: string, format: uuid, description: The ID of this source's record.}
        source: {$ref: '#/components/schemas/SourceKind'}
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The outlet's name according to this source.}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The outlet's address according to this source.}
        saidAt: {type: string, format: date-time, description: When the source reported the outlet.}
    OutletSplit:
      type: object
      additionalProperties: false
      required: [sourceId]
      properties:
        sourceId: {type: string, format: uuid, description: 'A source from the outlet''s `saidBy`, other than an operator.'}
    OutletPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Outlet'}, description: The outlets on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    Sighting:
      type: object
      additionalProperties: false
      required: [seen]
      properties:
        seen: {type: string, enum: [open, closed_for_now, closed_for_good], description: 'What the caller saw.'}
        closedUntil: {type: string, format: date, description: 'End of a temporary closure, as posted at the door.'}
        stop: {$ref: '#/components/schemas/GeoPoint', description: 'Where the caller looked for a mobile outlet. The report applies to the nearest stop. Ignored for other outlets.'}
    PublicHoliday:
      type: object
      additionalProperties: false
      required: [date, name]
      properties:
        date: {type: string, format: date, description: "The day, in each place's own time zone. At most five years ahead."}
        name: {type: string, maxLength: 80, pattern: '^[^\x00-\x1F\x7F]*$', description: The holiday's name. It may be empty.}
    HolidayList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/PublicHoliday'}, description: 'The holidays, each date once.'}
    CalendarReading:
      type: object
      required: [items, skipped]
      properties:
        items: {type: array, items: {$ref: '#/components/schemas/PublicHoliday'}, description: 'The first 366 days, in order.'}
        skipped:
          type: array
          items: {type: string}
          description: >-
            The names of at most 50 events that are not past, but were left out. They last part of a day or more than 31
            days, repeat other than yearly, have an unreadable date, or are China's make-up working days.
        daysOff: {type: array, items: {type: string, format: date}, description: 'The dates of `items` that the file marks as days off. The others may be mere observances, such as solar terms.'}
        workingDays: {type: array, items: {$ref: '#/components/schemas/PublicHoliday'}, description: 'The first 366 days that the file marks as working days. They are never in `items`.'}
        endedOn: {type: string, format: date, description: "The last day of the file's events, if they are all past."}
    OutletImport:
      type: object
      additionalProperties: false
      required: [importId, trial, lines, taken, review, refused, added, merged, unchanged, ignoredColumns, importedAt]
      properties:
        importId: {type: string, format: uuid, description: The ID of the import.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name that was given to the import.}
        trial: {type: boolean, description: Whether this was a dry run that changed nothing.}
        lines: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Number of outlet lines, excluding titles, blank lines and totals.'}
        taken: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of imported lines.}
        review: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of lines marked for review.}
        refused: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of rejected lines.}
        added: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of new outlets.}
        merged: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Number of lines that matched an existing outlet, or one that another line of the file added.'}
        moved: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of the `merged` lines that moved their outlet to a corrected location.}
        unchanged: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of lines that contained no new information.}
        unreadHours: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of lines whose opening hours were not understood and are left out. Only in the response to the upload.}
        ignoredColumns: {type: array, maxItems: 200, items: {type: string}, description: Columns of the file that were not read.}
        reading: {$ref: '#/components/schemas/TableReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: What the file leaves open. Only in the response to the upload.}
        importedAt: {type: string, format: date-time, description: When the file was imported.}
    SameOutlet:
      type: object
      additionalProperties: false
      required: [outletId, name, distanceMetres]
      properties:
        outletId: {type: string, format: uuid, description: The ID of the outlet.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the outlet.}
        distanceMetres: {type: integer, format: int32, minimum: 0, maximum: 40000000, description: 'Distance from the line''s location, in metres.'}
    ImportLine:
      type: object
      additionalProperties: false
      required: [line, verdict, cells, categories, candidates]
      properties:
        line: {type: integer, format: int64, minimum: 1, maximum: 10000000, description: 'The line number in the file, counted from 1.'}
        verdict: {$ref: '#/components/schemas/LineVerdict'}
        reason: {type: string, maxLength: 60, pattern: '^[a-z][a-z0-9_]*$', description: Why the line is marked for review or rejected.}
        cells: {type: object, description: Values of the recognised columns. `category` is the original text if it is not in the rulebook., additionalProperties: {type: string}}
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The outlet name in the line.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location in the line. Absent if it is missing or unreadable.}
        categories: {type: array, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}, description: The rulebook categories that the line was assigned to.}
        outletId: {type: string, format: uuid, description: The outlet that the line created or was merged into.}
        candidates: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/SameOutlet'}, description: Existing outlets that may match the line.}
    OutletImportPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/OutletImport'}, description: The imports on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    ImportLinePage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ImportLine'}, description: The lines on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    LineDecision:
      type: object
      additionalProperties: false
      description: '`point` supplies a missing location, and `category` supplies a missing category.'
      required: [decision]
      properties:
        decision: {type: string, enum: [same_as, new_outlet, refuse], description: '`same_as`: merge the line into `outletId`. `new_outlet`: create an outlet. `refuse`: reject the line.'}
        outletId: {type: string, format: uuid, description: 'With `same_as`: the matching outlet.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of the outlet, if the line has none.'}
        category: {$ref: '#/components/schemas/CategoryCode'}
        move: {type: boolean, description: 'With `same_as`: also moves the outlet to the location in the line. Default: false.'}
        alike: {type: boolean, description: 'With `new_outlet` or `refuse` on a line marked `kind_unknown`: also applies the decision to all other lines of the import that name the same trade.'}
    Category:
      type: object
      additionalProperties: false
      required: [code, name, tier, minutes, providedBy, aliases]
      properties:
        code: {$ref: '#/components/schemas/CategoryCode'}
        name: {$ref: '#/components/schemas/Words', description: The name of the category.}
        tier: {$ref: '#/components/schemas/Tier'}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60, description: 'Maximum walking time, in minutes.'}
        providedBy: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Provider'}, description: What on the platform automatically counts as an outlet of this category.}
        aliases: {type: array, maxItems: 60, items: {type: string, minLength: 1, maxLength: 60, pattern: '^.*\S.*$'}, description: Names that registers use for the category.}
        graded: {type: boolean, description: '`false`: the category is left out of circles, their grades and `GET /v1/reach`. Absent in a response: it is graded. Absent in a request: an existing category keeps its setting, and a new one is graded.'}
        source: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: The document that the category is based on.}
    Grade:
      type: object
      additionalProperties: false
      description: A grade of a circle. Grades are listed from lowest to highest.
      required: [code, name, basicAtLeast, qualityAtLeast]
      properties:
        code: {$ref: '#/components/schemas/CategoryCode', description: The code of the grade.}
        name: {$ref: '#/components/schemas/Words', description: The name of the grade.}
        basicAtLeast: {type: integer, format: int32, minimum: 0, maximum: 200, description: Minimum number of `basic` categories that must be present.}
        qualityAtLeast: {type: integer, format: int32, minimum: 0, maximum: 200, description: Minimum number of `quality` categories that must be present.}
    Walking:
      type: object
      additionalProperties: false
      required: [metresPerSecond, elderMetresPerSecond]
      properties:
        metresPerSecond: {type: number, format: double, minimum: 0.1, maximum: 5, description: 'Walking speed for the pace `usual`, in metres per second.'}
        elderMetresPerSecond: {type: number, format: double, minimum: 0.1, maximum: 5, description: 'Walking speed for the pace `elder`, in metres per second.'}
    Liveness:
      type: object
      additionalProperties: false
      required: [halfLifeDays, aliveFrom, checkFrom]
      properties:
        halfLifeDays: {type: integer, format: int32, minimum: 1, maximum: 3650, description: Days after which a sign of life has half its weight.}
        aliveFrom: {type: number, format: double, minimum: 0, maximum: 1, description: Confidence from which an outlet is `alive`.}
        checkFrom: {type: number, format: double, minimum: 0, maximum: 1, description: Confidence below which an outlet is doubtful.}
        registered: {type: number, format: double, minimum: 0, maximum: 1, description: 'Confidence given by a register or by the outlet''s own listing. An order gives 1. Default: 0.7.'}
        seen: {type: number, format: double, minimum: 0, maximum: 1, description: 'Confidence given by one resident''s sighting. Default: 0.6.'}
        graceDays: {type: integer, format: int32, minimum: 0, maximum: 365, description: 'Days after its announced reopening during which a closed outlet does not become doubtful. Default: 14.'}
        stopDays: {type: integer, format: int32, minimum: 1, maximum: 7, description: 'Minimum days per week that a mobile outlet must serve a stop to count there. Default: 2.'}
    SurveyRules:
      type: object
      additionalProperties: false
      required: [askAfterDays, openDays, answersAtLeast, satisfiedPercent]
      properties:
        askAfterDays: {type: integer, format: int32, minimum: 0, maximum: 365, description: Days between an outlet's opening and its survey.}
        openDays: {type: integer, format: int32, minimum: 1, maximum: 365, description: Days for which a survey accepts answers.}
        answersAtLeast: {type: integer, format: int32, minimum: 1, maximum: 100000, description: Minimum number of answers for a verdict.}
        satisfiedPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: Minimum percentage of satisfied answers for the verdict `satisfied`.}
        samplePercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Percentage of the residents within reach of a new outlet who are randomly sampled. Default: 20.'}
    Targets:
      type: object
      additionalProperties: false
      description: The city's targets, in addition to the outlets of its circles. An absent target does not apply.
      properties:
        reachedPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: Percentage of the population that should reach an outlet of each category.}
        chainPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: Percentage of outlets that should belong to chains.}
        squareMetresPer100Households: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Target floor area of outlets per 100 households, in square metres.'}
        peoplePerHousehold: {type: number, format: double, minimum: 1, maximum: 20, description: 'Used to estimate households from the population. Default: 2.62.'}
        unknownPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'A circle has no grade while the reach of more than this percentage of its population is unknown. Default: 10.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'Categories that every circle must have, regardless of its grade.'}
    Source:
      type: object
      additionalProperties: false
      required: [title]
      properties:
        title: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$', description: The title of the document.}
        url: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: The address of the document.}
    Area:
      type: object
      additionalProperties: false
      description: Bounding box of the city, in WGS 84. If absent, a register may contain any location.
      required: [south, west, north, east]
      properties:
        south: {type: number, format: double, minimum: -90, maximum: 90, description: 'The southern latitude, in degrees.'}
        west: {type: number, format: double, minimum: -180, maximum: 180, description: 'The western longitude, in degrees.'}
        north: {type: number, format: double, minimum: -90, maximum: 90, description: 'The northern latitude, in degrees.'}
        east: {type: number, format: double, minimum: -180, maximum: 180, description: 'The eastern longitude, in degrees.'}
    CityRules:
      type: object
      additionalProperties: false
      required: [name, categories, grades, walking, liveness, surveys, ordersShare, sources]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the rulebook.}
        categories: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/Category'}, description: The categories of outlets.}
        grades: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Grade'}, description: 'The grades of a circle, from lowest to highest.'}
        walking: {$ref: '#/components/schemas/Walking', description: The walking speeds.}
        liveness: {$ref: '#/components/schemas/Liveness', description: How the confidence that an outlet still exists is calculated.}
        surveys: {$ref: '#/components/schemas/SurveyRules', description: The rules for satisfaction surveys.}
        ordersShare: {type: number, format: double, minimum: 0, maximum: 1, description: Weight of unmet demand in site studies. Population has the remaining weight.}
        area: {$ref: '#/components/schemas/Area'}
        targets: {$ref: '#/components/schemas/Targets'}
        sources: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Source'}, description: The documents that the rules are based on.}
    Rulebook:
      type: object
      additionalProperties: false
      required: [version, rules]
      properties:
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'The version number, which increases with each change.'}
        changedAt: {type: string, format: date-time, description: When the rulebook last changed. Absent if it was never changed.}
        rules: {$ref: '#/components/schemas/CityRules', description: The city's rules.}
    Population:
      type: object
      additionalProperties: false
      required: [people, places, importedAt]
      properties:
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: The total population.}
        places: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of locations that the population is distributed over.}
        skipped: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of lines without a location or a population. `reading` lists them.}
        reading: {$ref: '#/components/schemas/TableReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: What the file leaves open. Only in the response to the upload.}
        importedAt: {type: string, format: date-time, description: When the population was imported.}
    NewSpace:
      type: object
      additionalProperties: false
      required: [name, point]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the space.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the space.}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: Floor area in square metres.}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: Categories that may open in the space. An empty list allows all.}
    Space:
      type: object
      additionalProperties: false
      required: [spaceId, name, point, categories]
      properties:
        spaceId: {type: string, format: uuid, description: The ID of the space.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the space.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the space.}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: Floor area in square metres.}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: Categories that may open in the space. An empty list allows all.}
        projectId: {type: string, format: uuid, description: The project that uses the space. Site studies exclude such a space.}
    SpaceImport:
      type: object
      additionalProperties: false
      required: [added, known, unplaced]
      properties:
        added: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of new spaces.}
        known: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: Number of spaces that already existed.}
        changed: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Number of the `known` spaces that the file moves or changes.'}
        unplaced: {type: array, maxItems: 1000, items: {type: integer, format: int64, minimum: 1, maximum: 10000000}, description: 'Lines that do not identify a space or its location in the city; the first 1,000.'}
        unknownCategories: {type: array, maxItems: 100, items: {type: string}, description: Values of the category column that are not in the rulebook; the first 100.}
        reading: {$ref: '#/components/schemas/TableReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: What the file leaves open. Only in the response to the upload.}
    PlaceSearch:
      type: object
      additionalProperties: false
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 300, description: The address as far as it has been typed.}
        near: {$ref: '#/components/schemas/GeoPoint', description: 'Of equally good matches, those near this point come first. Default: the city''s centre.'}
        limit: {type: integer, format: int32, minimum: 1, maximum: 20, description: 'Maximum number of places. Default: 8.'}
        language: {type: string, pattern: '^[a-z]{2}$', description: 'ISO 639-1 code. Names are returned in this language where the extract has a translation. Default: the local names.'}
    PlaceLookup:
      type: object
      additionalProperties: false
      required: [point]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location to find an address for.}
        language: {type: string, pattern: '^[a-z]{2}$', description: 'ISO 639-1 code. Names are returned in this language where the extract has a translation. Default: the local names.'}
    FoundPlace:
      type: object
      additionalProperties: false
      required: [name, kind, point, source]
      properties:
        name: {type: string, description: 'The estate with its building, the street with its house number, or the name of the place.'}
        address: {type: string, description: 'Street address of an estate, building or named place, if it is known.'}
        kind: {type: string, enum: [estate, building, house, street, outlet, landmark], description: 'A `street` is approximate: its house number, if one was typed, is unknown. Let the user confirm its point on a map.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location in WGS 84.}
        source: {type: string, enum: [list, extract, outlets, amap, photon], description: 'Origin of the place: the city''s address list, the street extract, the outlets or a provider.'}
        detail: {type: string, description: 'The rest of the text, as typed: unit, floor and door. A town, state or postcode at its end is removed.'}
        nearbyStreet: {type: string, description: 'The nearest other street. Present only if another result has the same name and address. It is not part of the address.'}
        distanceMetres: {type: integer, format: int32, minimum: 0, description: 'Straight-line distance from `near` or `point`, in metres. Absent if the request has neither.'}
    FoundPlaceList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/FoundPlace'}, description: 'The places, best first.'}
    AddressList:
      type: object
      additionalProperties: false
      required: [entries]
      properties:
        entries: {type: integer, format: int32, minimum: 0, description: 'Number of estates, buildings and houses in the list.'}
        importedAt: {type: string, format: date-time, description: Time of the import. Absent if the list is empty.}
    AddressImport:
      type: object
      additionalProperties: false
      required: [entries, replaced]
      properties:
        entries: {type: integer, format: int32, minimum: 0, description: Number of usable rows in the file.}
        replaced: {type: integer, format: int32, minimum: 0, description: Number of entries that the list had before.}
        reading: {$ref: '#/components/schemas/TableReading'}
        questions: {type: array, items: {$ref: '#/components/schemas/ImportQuestion'}, description: What the file leaves open. Only in the response to the upload.}
    SpaceList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 2000, items: {$ref: '#/components/schemas/Space'}, description: The vacant spaces.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    CategoryReach:
      type: object
      additionalProperties: false
      required: [category, state]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'Walking time to the nearest outlet of the category, in minutes. Absent if none was found.'}
        state: {$ref: '#/components/schemas/ReachState'}
        servedBy: {$ref: '#/components/schemas/CategoryCode', description: 'The category of the nearest outlet, if that is a larger one that serves the same need, such as `supermarket` for `convenience_store`.'}
        outletId: {type: string, format: uuid, description: 'The nearest outlet, if one was found.'}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of that outlet.}
        secondName: {type: string, maxLength: 120, description: 'The name of that outlet in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of that outlet, or the nearest stop of a mobile one.'}
    WalkTime:
      type: object
      additionalProperties: false
      required: [metres, minutes, isEstimated]
      properties:
        metres: {type: integer, format: int32, minimum: 0, maximum: 40000000, description: 'Length of the walk, in metres.'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 40000000, description: 'Walking time, in minutes, rounded up.'}
        isEstimated: {type: boolean, description: 'Whether the walk is estimated from the straight line, because the street data has no route of up to 10 km.'}
    WalkList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 100, items: {$ref: '#/components/schemas/WalkTime'}, description: The walks.}
    PlaceReach:
      type: object
      additionalProperties: false
      required: [point, pace, isEstimated, categories]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The location that the walking times start from.}
        pace: {$ref: '#/components/schemas/Pace'}
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryReach'}, description: The nearest outlet of each graded category.}
    Unmet:
      type: object
      additionalProperties: false
      required: [remedy, cases]
      properties:
        remedy: {$ref: '#/components/schemas/Remedy'}
        cases: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of unmet orders, refused quotes and bookings.'}
    CategoryCoverage:
      type: object
      additionalProperties: false
      required: [category, minutes, outlets, reached, unknown, reachedPercent, unmet]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'Maximum walking time, in minutes.'}
        outlets: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of active outlets, with the larger ones that serve the same need.'}
        reached: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Number of people who reach an outlet.}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Number of people whose reach is unknown.}
        reachedPercent: {type: number, format: double, minimum: 0, maximum: 100, description: 'Percentage of people who reach an outlet, among those whose reach is known.'}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}, description: 'The unmet demand, by what would have met it.'}
    Coverage:
      type: object
      additionalProperties: false
      required: [pace, days, people, isEstimated, categories]
      properties:
        pace: {$ref: '#/components/schemas/Pace'}
        days: {type: integer, format: int32, minimum: 0, maximum: 365, description: 'Period in which unmet demand is counted, in days.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: The total population.}
        streetsAsOf: {type: string, format: date-time, description: 'The date of the street map, if known.'}
        peopleAsOf: {type: string, format: date-time, description: When the population was imported.}
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Default: false.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCoverage'}, description: The coverage of each category.}
    CoverageDay:
      type: object
      additionalProperties: false
      required: [day, reachedPercent]
      properties:
        day: {type: string, format: date, description: 'The day, in the city''s time zone.'}
        reachedPercent: {type: number, format: double, minimum: 0, maximum: 100, description: 'Percentage of people who reach an outlet, among those whose reach is known.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Default: false.'}
    DistrictCoverage:
      type: object
      additionalProperties: false
      required: [people, days]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, description: 'Absent for the whole city.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Population on the last day.}
        days: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/CoverageDay'}, description: 'Daily figures, oldest first. Days on which coverage was not computed are omitted.'}
    CoverageHistory:
      type: object
      additionalProperties: false
      required: [category, districts]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        targetPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: The target percentage from the rulebook.}
        districts: {type: array, maxItems: 2000, items: {$ref: '#/components/schemas/DistrictCoverage'}, description: The daily coverage of the whole city and of each district.}
    GapCell:
      type: object
      additionalProperties: false
      description: A cell of the gap map. `point` is its centre.
      required: [point, people, state, unmet]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The centre of the cell.}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: The population of the cell.}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'Walking time to the nearest active outlet, in minutes.'}
        state: {$ref: '#/components/schemas/ReachState'}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}, description: 'The unmet demand, by what would have met it.'}
    GapSquare:
      type: object
      additionalProperties: false
      description: A 0.01° square of the gap map. `point` is its centre.
      required: [point, unmet]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The centre of the square.}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}, description: 'The unmet demand, by what would have met it.'}
    GapMap:
      type: object
      additionalProperties: false
      required: [category, minutes, pace, days, isEstimated, people, reached, unknown, cells, squares]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'Maximum walking time, in minutes.'}
        pace: {$ref: '#/components/schemas/Pace'}
        days: {type: integer, format: int32, minimum: 0, maximum: 365, description: 'Period in which unmet demand is counted, in days.'}
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Default: false.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: The total population.}
        reached: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Number of people who reach an outlet.}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Number of people whose reach is unknown.}
        cells: {type: array, maxItems: 200000, items: {$ref: '#/components/schemas/GapCell'}, description: 'The cells of the map, each 0.0025° wide.'}
        squares: {type: array, maxItems: 200000, items: {$ref: '#/components/schemas/GapSquare'}, description: 'The unmet demand of cells with fewer than 5 cases, combined into 0.01° squares.'}
    HomeMethod: {type: string, enum: [buildings, streets], description: 'Where an estimate puts people. `buildings`: in the buildings that may be homes. `streets`: along residential streets, because most of them have no buildings on the map.'}
    WalkBand: {type: string, enum: [near, within, beyond, far, unknown], description: 'A walk compared with its limit. `near`: up to half. `within`: up to the limit. `beyond`: up to 1.5 times. `far`: longer, or no outlet. `unknown`: at the edge of the map, or too far from any street.'}
    MapHomes:
      type: object
      additionalProperties: false
      description: 'The homes that the city''s OpenStreetMap extract has inside the city''s bounds.'
      required: [bounds, method, certainHomes, possibleHomes, streetMetres, streetMetresWithoutBuildings]
      properties:
        bounds: {$ref: '#/components/schemas/Area', description: 'The city''s bounds, or those of the homes if the city has none.'}
        method: {$ref: '#/components/schemas/HomeMethod'}
        certainHomes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of buildings that are marked as homes or stand on residential land.'}
        possibleHomes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of other buildings that may be homes.'}
        streetMetres: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Length of the residential streets, in metres.'}
        streetMetresWithoutBuildings: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Length of the residential streets with no building within 50 m, in metres.'}
    PopulationStatus:
      type: object
      additionalProperties: false
      required: [source, people, districts]
      properties:
        source: {type: string, enum: [none, estimate, file], description: Where the current population comes from.}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'The total population.'}
        asOf: {type: string, format: date-time, description: When the population was imported or estimated.}
        districts: {type: array, maxItems: 2000, items: {type: string}, description: 'The districts that the population file names, sorted.'}
        map: {$ref: '#/components/schemas/MapHomes', description: 'Absent if the city has no extract, or the extract has no homes or residential streets.'}
    NewPopulationEstimate:
      type: object
      additionalProperties: false
      required: [people]
      properties:
        people: {type: integer, format: int32, minimum: 1, maximum: 100000000, description: Number of people who live inside the city's bounds.}
        importsOutlets: {type: boolean, description: 'Whether to import the outlets of the map too. Default: only if the city has no population yet.'}
    PopulationEstimate:
      type: object
      additionalProperties: false
      required: [people, homes, method, outletsAdded]
      properties:
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'The total population.'}
        homes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of buildings or pieces of street that the people are distributed over.'}
        method: {$ref: '#/components/schemas/HomeMethod'}
        outletsAdded: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of new outlets from the map.'}
        outletImportId: {type: string, format: uuid, description: The import of the map's outlets. Absent if there was none.}
    PeopleByWalk:
      type: object
      additionalProperties: false
      description: 'The population by its walk to the nearest outlet.'
      required: [near, within, beyond, far, unknown]
      properties:
        near: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People whose walk is at most half of the limit.'}
        within: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People whose walk is longer, but within the limit.'}
        beyond: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People whose walk is over the limit, and at most 1.5 times as long.'}
        far: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People who have a longer walk, or no outlet.'}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People whose reach is unknown.'}
    CategoryGap:
      type: object
      additionalProperties: false
      required: [category, minutes, outlets, outOfReach, unknown]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'Maximum walking time, in minutes.'}
        outlets: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of active outlets in the city, with the larger ones that serve the same need.'}
        isThin: {type: boolean, description: 'Whether the category has implausibly few outlets for the city''s people, so that its data is probably incomplete.'}
        outOfReach: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'Number of people who reach no outlet.'}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'Number of people whose reach is unknown.'}
    NamedGap:
      type: object
      additionalProperties: false
      description: 'The people out of reach in a circle of 270 m radius, without those of larger gaps.'
      required: [rank, point, people, alsoMissing, outline]
      properties:
        rank: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'The position by people, counted from 1.'}
        name: {type: string, minLength: 1, maxLength: 300, description: 'A neighbourhood or estate within 230 m, or else the nearest street. Absent if the map names none nearby.'}
        secondName: {type: string, minLength: 1, maxLength: 300, description: 'The English name, if the map has a different one.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The centre of the gap''s people.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'Number of people who reach no outlet.'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'Their average walk to the nearest outlet, in minutes. Absent if some of them have no outlet within 10 km.'}
        alsoMissing: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'Other basic categories that have outlets in the city, but none in reach of most of these people.'}
        outline: {type: array, maxItems: 200000, items: {type: integer, format: int32}, description: 'The convex hull of the gap''s homes. Pairs of latitude and longitude in millionths of a WGS 84 degree; each pair after the first is the difference from the previous point.'}
    GapSummary:
      type: object
      additionalProperties: false
      required: [category, minutes, pace, isEstimated, isPopulationEstimated, people, categories, gaps]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'Maximum walking time, in minutes.'}
        pace: {$ref: '#/components/schemas/Pace'}
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map.'}
        people: {$ref: '#/components/schemas/PeopleByWalk'}
        targetPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: The target percentage from the rulebook.}
        bounds: {$ref: '#/components/schemas/Area', description: 'The bounding box of the counted homes. Absent without a population.'}
        mainBounds: {$ref: '#/components/schemas/Area', description: 'The box in which most of the people live: `bounds` without remote or thinly settled parts. Absent without a population.'}
        alsoServedBy: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'The categories of larger outlets that count for this one, such as `supermarket` for `convenience_store`.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryGap'}, description: 'All categories, most people out of reach first. Those without any outlet come last.'}
        gaps: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/NamedGap'}, description: 'The largest gaps, most people first.'}
    Home:
      type: object
      additionalProperties: false
      description: 'A cell that combines homes has the walk of its median resident.'
      required: [shape, outline]
      properties:
        shape: {type: string, enum: [building, street, cell], description: '`building`: a polygon. `street`: a line, along which people are assumed to live. `cell`: a rectangle that combines homes, or has people but no homes on the map.'}
        outline: {type: array, maxItems: 200000, items: {type: integer, format: int32}, description: 'The polygon or line. Pairs of latitude and longitude in millionths of a WGS 84 degree; each pair after the first is the difference from the previous point.'}
        isCertain: {type: boolean, description: 'Without a category: whether the building is marked as a home or stands on residential land.'}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of people.'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'Walk to the nearest known outlet, in minutes. Absent if the reach is unknown, or no outlet is within 10 km.'}
        band: {$ref: '#/components/schemas/WalkBand'}
        minutesAfter: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'With a study: the walk in minutes after its sites and planned projects have opened. Absent unless one of them is within the limit and shortens the walk.'}
        bandAfter: {$ref: '#/components/schemas/WalkBand', description: 'The band of `minutesAfter`.'}
        site: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'The rank of the first site that gives the home an outlet in reach. Absent if the home already has one, or gets none.'}
    MapOutlet:
      type: object
      additionalProperties: false
      required: [outletId, name, point]
      properties:
        outletId: {type: string, format: uuid, description: The ID of the outlet.}
        name: {type: string, minLength: 1, maxLength: 300, description: 'The name of the outlet.'}
        secondName: {type: string, minLength: 1, maxLength: 300, description: 'The name in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The location of the outlet.'}
    MapStreet:
      type: object
      additionalProperties: false
      required: [outline]
      properties:
        outline: {type: array, maxItems: 200000, items: {type: integer, format: int32}, description: 'The line. Pairs of latitude and longitude in millionths of a WGS 84 degree; each pair after the first is the difference from the previous point.'}
    HomeMap:
      type: object
      additionalProperties: false
      required: [isEstimated, isPopulationEstimated, homes, outlets, streetsWithoutBuildings]
      properties:
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map.'}
        homes: {type: array, maxItems: 12000, items: {$ref: '#/components/schemas/Home'}, description: 'The homes in the box.'}
        outlets: {type: array, maxItems: 3000, items: {$ref: '#/components/schemas/MapOutlet'}, description: 'The active outlets in the box that serve the category. If it has more than 3,000, an even sample.'}
        streetsWithoutBuildings: {type: array, maxItems: 3000, items: {$ref: '#/components/schemas/MapStreet'}, description: 'Residential streets with no building within 50 m; the 3,000 longest if the box has more. Empty with the method `streets`.'}
    StreetSite:
      type: object
      additionalProperties: false
      description: 'A point on a street near which to look for a space. No vacant space is known there.'
      required: [rank, point, people, cases]
      properties:
        rank: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'The position of the site among the chosen ones, counted from 1.'}
        name: {type: string, minLength: 1, maxLength: 300, description: 'The name of the street, or of the nearest named one. Absent if the map names none nearby.'}
        secondName: {type: string, minLength: 1, maxLength: 300, description: 'The English name, if the map has a different one.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: 'The point on the street.'}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Additional people who reach an outlet. With the aim `walk`, people whose walk becomes shorter.'}
        cases: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of cases of unmet demand near the site.'}
        walkBefore: {type: number, format: double, minimum: 0, maximum: 600, description: 'Average walk of these people today, in minutes. Absent if some of them have no outlet within 10 km.'}
        walkAfter: {type: number, format: double, minimum: 0, maximum: 600, description: 'Average walk of these people to this site, in minutes.'}
    SiteAim: {type: string, description: '`reach`: maximises the number of people with an outlet within the time limit. `walk`: minimises total walking time, including that of people who already reach an outlet. Default: `reach`.', enum: [reach, walk], default: reach}
    SiteQuestion:
      type: object
      additionalProperties: false
      required: [category, count]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        count: {type: integer, format: int32, minimum: 1, maximum: 50, description: Maximum number of sites.}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60, description: 'Maximum walking time, in minutes. Default: the rulebook''s value.'}
        pace: {$ref: '#/components/schemas/Pace', description: 'Walking pace. Default: `usual`.'}
        spaces: {type: array, maxItems: 2000, items: {type: string, format: uuid}, description: 'Candidate spaces. Default: all spaces that suit the category.'}
        ordersShare: {type: number, format: double, minimum: 0, maximum: 1, description: 'Weight of unmet demand. Default: the rulebook''s value.'}
        countsProjects: {type: boolean, description: 'Whether accepted projects count as existing outlets. Default: true.'}
        aim: {$ref: '#/components/schemas/SiteAim'}
        byHome: {type: boolean, description: 'Measures the walk from each home, as `GET /v1/gap-summary` does, instead of one walk for each cell. Default: false.'}
        candidates: {type: string, enum: [spaces, streets, spaces_or_streets], description: '`spaces`: vacant spaces. `streets`: points on the streets near people out of reach. `spaces_or_streets`: points on streets only if no vacant space suits the category and reaches the `gap`. Default: `spaces`.'}
        gap: {$ref: '#/components/schemas/GeoPoint', description: 'The `point` of a gap from `GET /v1/gap-summary`. The sites must reach this gap, and its people come first. Default: the whole city.'}
        district: {type: string, minLength: 1, maxLength: 120, description: 'Counts only the people of this district of the population file. Default: the whole city.'}
    ChosenSite:
      type: object
      additionalProperties: false
      required: [rank, spaceId, name, point, people, cases]
      properties:
        rank: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'The position of the site among the chosen ones, counted from 1.'}
        spaceId: {type: string, format: uuid, description: The ID of the space.}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The name of the space.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The location of the space.}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Additional people who reach an outlet. With the aim `walk`, people whose walk becomes shorter.'}
        cases: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of cases of unmet demand near the site.}
        walkBefore: {type: number, format: double, minimum: 0, maximum: 600, description: 'Average walk of these people today, in minutes. Absent if some of them have no outlet within 10 km.'}
        walkAfter: {type: number, format: double, minimum: 0, maximum: 600, description: 'Average walk of these people to this site, in minutes.'}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'Floor area of the space in square metres, if known.'}
    CurvePoint:
      type: object
      additionalProperties: false
      required: [count, people]
      properties:
        count: {type: integer, format: int32, minimum: 0, maximum: 50, description: Number of new sites.}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: People who reach an outlet with this number of sites.}
    PeopleWithout:
      type: object
      additionalProperties: false
      description: People who reach no outlet. `point` is the centre of their cell.
      required: [point, people]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint', description: The centre of the cell.}
        people: {type: integer, format: int32, minimum: 1, maximum: 2000000000, description: Number of people in the cell who reach no outlet.}
    SiteStudy:
      type: object
      additionalProperties: false
      required: [studyId, category, minutes, pace, people, reachedBefore, sites, curve, withinPercentOfBest, spaces, isEstimated, asOf]
      properties:
        studyId: {type: string, format: uuid, description: The ID of the study.}
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'Maximum walking time, in minutes.'}
        pace: {$ref: '#/components/schemas/Pace'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People counted by the study. As in the coverage, people whose reach is unknown (at the edge of the map or far from any street) are left out.'}
        reachedBefore: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: Number of people who reach an outlet without the new sites.}
        sites: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/ChosenSite'}, description: 'The chosen sites, by rank.'}
        streetSites: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/StreetSite'}, description: 'The chosen points on streets, by rank. If the study considered such points, `sites` is empty and `spaces` is 0. Otherwise this list is empty.'}
        planned: {type: array, maxItems: 10000, items: {$ref: '#/components/schemas/GeoPoint'}, description: The locations of the projects that the study counted as existing outlets.}
        remainingGap: {$ref: '#/components/schemas/NamedGap', description: 'With `byHome`: the largest gap that remains with the chosen sites, if any.'}
        curve: {type: array, maxItems: 51, items: {$ref: '#/components/schemas/CurvePoint'}, description: The number of people reached for each number of sites.}
        sitesFor95Percent: {type: integer, format: int32, minimum: 0, maximum: 2000, description: Number of sites needed for 95 % of the people to reach an outlet. Absent if these sites do not achieve that.}
        withinPercentOfBest: {type: number, format: double, minimum: 0, maximum: 100, description: No other choice of sites is better by more than this percentage.}
        spaces: {type: integer, format: int32, minimum: 0, maximum: 2000, description: Number of spaces considered.}
        aim: {$ref: '#/components/schemas/SiteAim'}
        walkBefore: {type: number, format: double, minimum: 0, maximum: 600, description: 'With the aim `walk`: average walking time to the nearest outlet, in minutes. Times above 30 minutes count as 30.'}
        walkAfter: {type: number, format: double, minimum: 0, maximum: 600, description: 'The same average with the chosen sites, in minutes.'}
        without: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/PeopleWithout'}, description: The cells with the most people who would still reach no outlet.}
        isEstimated: {type: boolean, description: 'Whether walking times are straight-line estimates, because no street data is available.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Default: false.'}
        asOf: {type: string, format: date-time, description: When the study was made.}
    NewNeed:
      type: object
      additionalProperties: false
      required: [category, title, point]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        title: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: A short description of what is needed.}
        secondTitle: {type: string, maxLength: 200, description: 'The title in a second language. Default: none.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: Where the outlet is needed.}
        wishId: {type: string, format: uuid, description: The wish that the need originates from.}
        studyId: {type: string, format: uuid, description: The study that the need originates from.}
    ProjectChange:
      type: object
      additionalProperties: false
      required: [state, at]
      properties:
        state: {$ref: '#/components/schemas/ProjectState'}
        at: {type: string, format: date-time, description: When the project entered this state.}
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: 'The reason for the change, if one was given.'}
    Project:
      type: object
      additionalProperties: false
      required: [projectId, category, title, point, state, wishes, history, isLate, version]
      properties:
        projectId: {type: string, format: uuid, description: The ID of the project.}
        category: {$ref: '#/components/schemas/CategoryCode'}
        title: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: A short description of what is needed.}
        secondTitle: {type: string, maxLength: 200, description: 'The title in a second language, if any.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: Where the outlet is needed.}
        state: {$ref: '#/components/schemas/ProjectState'}
        studyId: {type: string, format: uuid, description: The study that the need originates from.}
        spaceId: {type: string, format: uuid, description: 'The space in which the outlet will open, if one is chosen.'}
        owner: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$', description: The party responsible for the project.}
        dueOn: {type: string, format: date, description: The date by which the outlet should open.}
        promise: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: What the outlet will offer.}
        priceCeiling: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: 'The agreed price limit, as free text.'}
        outletId: {type: string, format: uuid, description: The outlet that opened.}
        wishes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of residents who wished for it.}
        satisfaction: {$ref: '#/components/schemas/Satisfaction', description: 'The result of the residents'' survey, if there is one.'}
        history: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ProjectChange'}, description: The state changes of the project.}
        isLate: {type: boolean, description: Whether the due date has passed and no outlet has opened.}
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'The version number, which increases with each change.'}
    ProjectPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Project'}, description: The projects on this page.}
        nextCursor: {type: string, description: Cursor for the next page. Absent on the last page.}
    ProjectStep:
      type: object
      additionalProperties: false
      required: [step]
      properties:
        step: {type: string, enum: [take_up, refuse, correct, withdraw], description: '`take_up`: accept the need as a project. `refuse`: reject it. `correct`: replace the plan of a project that has not opened, with the fields of `take_up`. `withdraw`: give such a project up, with a `reason`. It becomes `answered`.'}
        spaceId: {type: string, format: uuid, description: 'The space in which the outlet will open, if one is chosen.'}
        owner: {type: string, minLength: 1, maxLength: 120, description: The party responsible for the project. Required to accept a need., pattern: '^.*\S.*$'}
        dueOn: {type: string, format: date, description: Due date. Required to accept a need. A new date must not be in the past.}
        promise: {type: string, minLength: 1, maxLength: 500, description: What the outlet will offer., pattern: '^.*\S.*$'}
        priceCeiling: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$', description: 'The agreed price limit, as free text.'}
        reason: {type: string, minLength: 1, maxLength: 500, description: Reason for the rejection. Required to reject a need., pattern: '^.*\S.*$'}
    NewWish:
      type: object
      additionalProperties: false
      required: [category, text, point]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        text: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: 'The wish, in the resident''s own words.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: Where the outlet is wanted.}
        separate: {type: boolean, description: Creates a separate wish even if a matching one is nearby. A resident cannot have two wishes with the same text and location.}
    Wish:
      type: object
      additionalProperties: false
      description: A residents' wish for an outlet. `point` is rounded to about 100 m.
      required: [wishId, category, text, point, votes, state, madeAt]
      properties:
        wishId: {type: string, format: uuid, description: The ID of the wish.}
        category: {$ref: '#/components/schemas/CategoryCode'}
        text: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: 'The wish, in the resident''s own words.'}
        point: {$ref: '#/components/schemas/GeoPoint', description: Where the outlet is wanted.}
        votes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of residents who support the wish.}
        state: {type: string, enum: [open, closed], description: Whether the wish is still open.}
        madeAt: {type: string, format: date-time, description: When the wish was made.}
        projectId: {type: string, format: uuid, description: The project that resulted from the wish.}
        mergedInto: {type: string, format: uuid, description: 'The wish that this one was merged into, if any.'}
    WishList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Wish'}, description: The wishes.}
        nextCursor: {type: string, description: The cursor of the next page. Absent on the last page.}
    WishMerge:
      type: object
      additionalProperties: false
      required: [into]
      properties:
        into: {type: string, format: uuid, description: The ID of the wish to merge this one into.}
    Satisfaction:
      type: object
      additionalProperties: false
      required: [answers]
      properties:
        answers: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of answers.}
        satisfiedPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: Percentage of the answers that are satisfied. Absent if there are no answers.}
        from: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Lower bound of the 95 % confidence interval, in percent.'}
        to: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Upper bound of the 95 % confidence interval, in percent.'}
    NewSurvey:
      type: object
      additionalProperties: false
      description: A survey about either a project or a circle.
      required: [question]
      properties:
        question: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$', description: The question that residents answer.}
        secondQuestion: {type: string, maxLength: 300, description: 'The question in a second language. Default: none.'}
        projectId: {type: string, format: uuid, description: The project that the survey is about. Absent for a survey about a circle.}
        circleId: {$ref: '#/components/schemas/CircleCode'}
    CircleCode: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$', description: 'The short name of a circle.', example: north-gate}
    Survey:
      type: object
      additionalProperties: false
      required: [surveyId, question, closesAt, answers, satisfied, verdict]
      properties:
        surveyId: {type: string, format: uuid, description: The ID of the survey.}
        question: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$', description: The question that residents answer.}
        secondQuestion: {type: string, maxLength: 300, description: 'The question in a second language, if any.'}
        projectId: {type: string, format: uuid, description: The project that the survey is about. Absent for a survey about a circle.}
        circleId: {$ref: '#/components/schemas/CircleCode'}
        closesAt: {type: string, format: date-time, description: When the survey stops accepting answers.}
        answers: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of answers.}
        satisfied: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of satisfied answers.}
        satisfiedPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: Percentage of the answers that are satisfied. Absent if there are no answers.}
        from: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Lower bound of the 95 % confidence interval, in percent.'}
        to: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Upper bound of the 95 % confidence interval, in percent.'}
        verdict: {type: string, enum: [too_few, satisfied, not_satisfied], description: The verdict based on the current answers.}
        answered: {type: boolean, description: 'Whether the caller has answered.'}
    SurveyList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/Survey'}, description: The surveys.}
        truncated: {type: boolean, description: 'True if the list was cut at its limit. Absent if it is complete.'}
    SurveyAnswer:
      type: object
      additionalProperties: false
      required: [satisfied]
      properties:
        satisfied: {type: boolean, description: Whether the resident is satisfied.}
        comment: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$', description: The resident's comment.}
    CircleEdit:
      type: object
      additionalProperties: false
      required: [name, point, minutes]
      properties:
        name: {$ref: '#/components/schemas/Words', description: The name of the circle.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The centre of the circle.}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60, description: 'The walking time from the centre that bounds the circle, in minutes.'}
    CircleCategory:
      type: object
      additionalProperties: false
      required: [category, tier, outlets]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        tier: {$ref: '#/components/schemas/Tier'}
        outlets: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Number of outlets. Zero means that the category is missing.}
    CircleVersion:
      type: object
      additionalProperties: false
      required: [version, at]
      properties:
        version: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: The version number of the circle's assessment.}
        at: {type: string, format: date-time, description: When this version was made.}
        grade: {$ref: '#/components/schemas/CategoryCode', description: 'The grade in this version, if the circle had one.'}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Default: false.'}
    Circle:
      type: object
      additionalProperties: false
      required: [circleId, name, point, minutes, version, at, rulebookVersion, basicPresent, basicOf, qualityPresent, qualityOf, people, unknownPercent, categories, versions]
      properties:
        circleId: {$ref: '#/components/schemas/CircleCode'}
        name: {$ref: '#/components/schemas/Words', description: The name of the circle.}
        point: {$ref: '#/components/schemas/GeoPoint', description: The centre of the circle.}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60, description: 'The walking time from the centre that bounds the circle, in minutes.'}
        version: {type: integer, format: int32, minimum: 0, maximum: 1000000, description: The version number of the circle's assessment.}
        at: {type: string, format: date-time, description: When this version was made.}
        rulebookVersion: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: The version of the rulebook that the grade is based on.}
        grade: {type: string, pattern: '^[a-z][a-z0-9_]{1,39}$', description: 'A grade from the rulebook. Absent below the lowest grade, and while the reach of too many people is unknown.'}
        basicPresent: {type: integer, format: int32, minimum: 0, maximum: 200, description: Number of `basic` categories that are present.}
        basicOf: {type: integer, format: int32, minimum: 0, maximum: 200, description: Number of `basic` categories in the rulebook.}
        qualityPresent: {type: integer, format: int32, minimum: 0, maximum: 200, description: Number of `quality` categories that are present.}
        qualityOf: {type: integer, format: int32, minimum: 0, maximum: 200, description: Number of `quality` categories in the rulebook.}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: Population of the circle.}
        isPopulationEstimated: {type: boolean, description: 'Whether the population is estimated from its total and the map. Show this with the grade and with figures of people or households. Default: false.'}
        unknownPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: Percentage of the population whose reach is unknown.}
        chainPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: Percentage of the circle's outlets that belong to chains. Absent if it has no outlets.}
        squareMetresPer100Households: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Known floor area of outlets per 100 households, in square metres. Absent if no floor area is known.'}
        households: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Number of households, estimated from the population.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CircleCategory'}, description: The number of outlets in each category.}
        satisfaction: {$ref: '#/components/schemas/Satisfaction', description: 'The result of the residents'' survey, if there is one.'}
        versions: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/CircleVersion'}, description: 'Newest first.'}
    CircleList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Circle'}, description: The circles.}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    ImportQuestion: {$ref: 'common.yaml#/components/schemas/ImportQuestion'}
    ImportOption: {$ref: 'common.yaml#/components/schemas/ImportOption'}
    ImportExample: {$ref: 'common.yaml#/components/schemas/ImportExample'}
    TableReading: {$ref: 'common.yaml#/components/schemas/TableReading'}
    TableColumn: {$ref: 'common.yaml#/components/schemas/TableColumn'}
    TableSampleRow: {$ref: 'common.yaml#/components/schemas/TableSampleRow'}
    TableSkippedRow: {$ref: 'common.yaml#/components/schemas/TableSkippedRow'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
