openapi: 3.1.0
info:
  title: Yike city-service
  version: 1.0.0
  summary: What a city has, what is missing where, and where to open next.
  description: |
    Every outlet of a city, from registers, residents and the platform itself; how far people walk to them along the streets; orders
    and bookings that nobody could serve; and what comes of it: studies, projects, wishes, surveys, and circles with a grade.

    What people could not get is told without their names and without their doors. Fewer than 5 cases in a cell (0.0025°) are told only of the
    square of 0.01° around it, in every answer.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: /
security:
  - oauth2: []
tags:
  - {name: Outlets, description: 'Shops, services and stalls, and whether they are still there.'}
  - {name: Outlet imports, description: Registers as offices keep them.}
  - {name: Rules, description: Which outlets a circle needs. A city edits them.}
  - {name: People, description: Where people live.}
  - {name: Reach, description: 'What can be reached on foot, and what is missing.'}
  - {name: Sites, description: 'Idle spaces, and where an outlet would serve most people.'}
  - {name: Projects, description: 'From a need to an outlet, and whether it helped.'}
  - {name: Wishes, description: What residents wish for.}
  - {name: Surveys, description: Whether people are satisfied.}
  - {name: Circles, description: 'What each 15-minute circle has, open to everybody.'}
  - {name: Residents, description: What another service asks about a resident.}
paths:
  /v1/outlets:
    get:
      tags: [Outlets]
      operationId: listOutlets
      summary: Find outlets
      description: >-
        With a place (`lat` and `lng`), the nearest first, on one page. Without, newest first, page by page.
      security: []
      parameters:
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
        - {$ref: '#/components/parameters/CategoryFilter'}
        - {name: object, in: query, description: 'A thing to be mended, lent or bought, in everyday words: `鞋跟`, `umbrella`.', schema: {type: string, minLength: 1, maxLength: 60}, example: umbrella}
        - {name: search, in: query, description: A part of its name or address., schema: {type: string, minLength: 1, maxLength: 60}, example: 青禾}
        - {name: openAt, in: query, description: Only those that are open then., schema: {type: string, format: date-time}}
        - {name: state, in: query, description: 'Only those in this state; without it, those that are `alive` or `to_check`.', schema: {$ref: '#/components/schemas/OutletState'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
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
      description: >-
        What a resident adds is `doubtful` until a second one sees it, or an operator does. One that is known already is answered as it stands.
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
            Location: {description: Where it can be read., schema: {type: string}}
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
      description: >-
        What is said here counts as seen by an inspector, and prevails over registers and over what the outlet tells itself.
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
      summary: Say whether an outlet is there
      description: >-
        One word of each resident counts, the last. Two residents, or an operator, close an outlet. Of one that moves, residents can say that it is gone only while it should be there.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Sighting'}
            example: {seen: closed_for_good}
      responses:
        '200':
          description: Taken; the outlet as it stands now.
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
      summary: Take two outlets apart that were taken for one
      description: >-
        What one source says becomes an outlet of its own again, and stays one when the same register comes again.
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
          description: The outlet of its own.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
  /v1/outlet-imports:
    get:
      tags: [Outlet imports]
      operationId: listOutletImports
      summary: List imports
      description: Without trials.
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
      description: >-
        Separated text or an `.xlsx`, as offices save it: its heading is the first line that names three known columns. A line that says that an outlet is closed for good closes it. The same file again changes nothing; after a month, it says that its outlets are still there.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: Of the coordinates in the file., schema: {type: string, enum: [wgs84, gcj02, bd09], default: gcj02}}
        - {name: trial, in: query, description: Look only; nothing changes., schema: {type: boolean, default: false}}
        - {name: allSheets, in: query, description: 'Of a workbook, all sheets that look like a register; else one with several is refused (`several_sheets`).', schema: {type: boolean, default: false}}
        - {name: name, in: query, description: What the file is called., schema: {type: string, minLength: 1, maxLength: 120}, example: register.csv}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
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
      responses:
        '201':
          description: Every line is taken, for review, or refused with a reason.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
        - {name: verdict, in: query, description: Only these., schema: {$ref: '#/components/schemas/LineVerdict'}}
        - {$ref: 'common.yaml#/components/parameters/Cursor'}
        - {$ref: 'common.yaml#/components/parameters/Limit'}
      responses:
        '200':
          description: In the order of the file.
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
      summary: Decide about a line that is for review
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
  /v1/rulebook:
    get:
      tags: [Rules]
      operationId: getRulebook
      summary: Read the rules
      security: []
      responses:
        '200':
          description: Which outlets a circle needs, how far they may be, and what a grade takes.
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
      summary: Replace the rules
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
          description: They hold from now on.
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
      summary: Say where people live
      description: >-
        A line for each cell or building, with `people`; or with `community`, `communityPeople` and `floorArea`, by which the people of a community are spread over its buildings. A `district` (街道) lets the coverage be told of each.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: Of the coordinates in the file., schema: {type: string, enum: [wgs84, gcj02, bd09], default: wgs84}}
        - {name: trial, in: query, description: A dry run; nothing changes., schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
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
      responses:
        '201':
          description: They replace what was known.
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
      summary: List idle spaces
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
      summary: Name an idle space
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
          description: Named.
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
      summary: Take back an idle space
      responses:
        '204':
          description: It is idle no more.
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
      summary: Import a list of idle spaces
      description: >-
        Separated text or an `.xlsx`, as offices save it, with a name or an address, and a place. A space that is known by the same name next to it stays as it is.
      parameters:
        - {$ref: 'common.yaml#/components/parameters/IdempotencyKey'}
        - {name: datum, in: query, description: Of the coordinates in the file., schema: {type: string, enum: [wgs84, gcj02, bd09], default: gcj02}}
        - {name: trial, in: query, description: A dry run; nothing changes., schema: {type: boolean, default: false}}
        - {$ref: '#/components/parameters/FileColumns'}
        - {$ref: '#/components/parameters/FileDecimalMark'}
        - {$ref: '#/components/parameters/FileEncoding'}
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
      responses:
        '201':
          description: Those with a place are known from now on.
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
  /v1/reach:
    get:
      tags: [Reach]
      operationId: getReach
      summary: See what can be reached on foot from a place
      security: []
      parameters:
        - {$ref: '#/components/parameters/LatRequired'}
        - {$ref: '#/components/parameters/LngRequired'}
        - {$ref: '#/components/parameters/Pace'}
      responses:
        '200':
          description: For each category the way to the nearest living outlet.
          content:
            application/json:
              schema: {$ref: '#/components/schemas/PlaceReach'}
              example: {point: {lat: 31.2304, lng: 121.4737}, pace: usual, isEstimated: false, categories: [{category: pharmacy, minutes: 6, state: served, outletId: 0193a000-0000-7000-8000-000000000001, name: 青禾药房}]}
        '400': {$ref: 'common.yaml#/components/responses/BadRequest'}
        '429': {$ref: 'common.yaml#/components/responses/TooManyRequests'}
        '503': {$ref: 'common.yaml#/components/responses/Unavailable'}
  /v1/coverage:
    get:
      tags: [Reach]
      operationId: getCoverage
      summary: See how many people reach what
      description: >-
        `minutes` holds for all categories; without it, each has its own of the rulebook.
      parameters:
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/Days'}
      responses:
        '200':
          description: For each category of the rulebook.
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
      summary: See how many people reached what, day by day and district by district
      description: At the usual pace, within the minutes that held then.
      parameters:
        - {name: category, in: query, required: true, description: Of the rulebook., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Days'}
      responses:
        '200':
          description: The whole city first, then the districts that the population file named, those where fewest reach one first.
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
      summary: See where an outlet is missing
      description: >-
        Cells are 0.0025° wide. Fewer than 5 cases of a cell are told only of its square of 0.01°, in `squares`, together with those of its other cells.
      parameters:
        - {name: category, in: query, required: true, description: Of the rulebook., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
        - {$ref: '#/components/parameters/Minutes'}
        - {$ref: '#/components/parameters/Pace'}
        - {$ref: '#/components/parameters/Days'}
        - {name: bbox, in: query, description: 'Only this part: west, south, east, north.', schema: {type: string, maxLength: 80, pattern: '^-?[0-9.]{1,18}(,-?[0-9.]{1,18}){3}$'}, example: '121.45,31.21,121.49,31.25'}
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
  /v1/site-studies:
    post:
      tags: [Sites]
      operationId: studySites
      summary: Find where to open next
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
          description: The sites in the order of what each adds. The same question of the same city has the same answer.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
          description: As it was answered.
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
      summary: List needs, projects and what became of them
      security: []
      parameters:
        - {name: state, in: query, description: Only those in this state., schema: {$ref: '#/components/schemas/ProjectState'}}
        - {name: late, in: query, description: Only projects past their due date., schema: {type: boolean, default: false}}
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
      summary: Write down a need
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
          description: Written down.
          headers:
            Location: {description: Where it can be read., schema: {type: string}}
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
      summary: Take up a need, or answer why not
      description: >-
        The rest goes by itself: the first sign of life of an outlet of that category there ends the building, and those who wished for it are asked afterwards.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/ProjectStep'}
            example: {step: take_up, spaceId: 0193a000-0000-7000-8000-000000000003, owner: 商务局 市场科, dueOn: '2027-03-31', promise: Open until 22:00}
      responses:
        '200':
          description: Done.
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
      responses:
        '200':
          description: The most wished for first; with a place, within 1 km of it.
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
      summary: Wish for something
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
          description: Written down, or added to the open wish of the same category within 300 m.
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
      summary: Wish for the same
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
      responses:
        '200':
          description: Counted once, however often it is said.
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
      summary: Put a wish together with another
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/WishMerge'}
            example: {into: 0193a000-0000-7000-8000-000000000006}
      responses:
        '200':
          description: The other wish, with the votes of both; who voted for both counts once.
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
  /v1/surveys:
    get:
      tags: [Surveys]
      operationId: listSurveys
      summary: List surveys
      description: >-
        Whoever says where they live is also asked, by lot, about what opened within their reach. The place is not kept.
      parameters:
        - {$ref: '#/components/parameters/OnBehalfOf'}
        - {$ref: '#/components/parameters/Lat'}
        - {$ref: '#/components/parameters/Lng'}
      responses:
        '200':
          description: Those that ask the resident; an operator sees all.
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
      summary: Ask people
      description: >-
        About a project, those who wished for it find it in their list, and a sample of those who live in its reach; about a circle, everybody does.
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
          description: Asked.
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
      description: >-
        Only those whom it asks may. Whoever was asked for where they live says that place again.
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
          description: The last answer of each counts.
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
      summary: List circles
      security: []
      responses:
        '200':
          description: By name.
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
      summary: Read what a circle has
      security: []
      parameters:
        - {$ref: '#/components/parameters/CircleVersion'}
      responses:
        '200':
          description: As it stands, or stood.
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
      summary: Draw a circle
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/CircleEdit'}
            example: {name: {zh: 北门, en: North Gate}, point: {lat: 31.2304, lng: 121.4737}, minutes: 15}
      responses:
        '200':
          description: Drawn, and graded.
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
      summary: Read what a circle has as CSV
      security: []
      parameters:
        - {$ref: '#/components/parameters/CircleVersion'}
      responses:
        '200':
          description: A line for each category.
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
      summary: Read all that is known of a resident
      description: >-
        Internal, role `service`; the gateway does not route it. A section for each kind of thing, for the file that residents get of themselves.
      responses:
        '200':
          description: What is known; empty sections of somebody who has never been here.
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
      description: "The encoding of a text file, one of `reading.encodings`. Default: detected from the content and the city's country."
      schema: {type: string, maxLength: 40, pattern: '^[A-Za-z0-9_-]+$'}
    ImportId: {name: importId, in: path, required: true, description: The import., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    SpaceId: {name: spaceId, in: path, required: true, description: The space., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    StudyId: {name: studyId, in: path, required: true, description: The study., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    ProjectId: {name: projectId, in: path, required: true, description: The project., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    WishId: {name: wishId, in: path, required: true, description: The wish., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    SurveyId: {name: surveyId, in: path, required: true, description: The survey., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    ResidentId: {name: residentId, in: path, required: true, description: The resident., schema: {type: string, format: uuid}, example: 0193a000-0000-7000-8000-000000000001}
    OnBehalfOf: {name: residentId, in: query, description: 'For whom an agent says it, with their consent; residents speak for themselves.', schema: {type: string, format: uuid}}
    Line: {name: line, in: path, required: true, description: 'Its number in the file, as spreadsheets count it.', schema: {type: integer, format: int64, minimum: 1, maximum: 10000000}, example: 17}
    CircleId: {name: circleId, in: path, required: true, description: 'The circle, by its short name.', schema: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$'}, example: north-gate}
    CircleVersion: {name: version, in: query, description: 'As it stood then; without it, as it stands.', schema: {type: integer, format: int32, minimum: 1, maximum: 1000000}}
    Lat: {name: lat, in: query, description: 'Of a place, in WGS 84; together with `lng`.', schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
    Lng: {name: lng, in: query, description: 'Of a place, in WGS 84; together with `lat`.', schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
    LatRequired: {name: lat, in: query, required: true, description: 'Of the place, in WGS 84.', schema: {type: number, format: double, minimum: -90, maximum: 90}, example: 31.2304}
    LngRequired: {name: lng, in: query, required: true, description: 'Of the place, in WGS 84.', schema: {type: number, format: double, minimum: -180, maximum: 180}, example: 121.4737}
    CategoryFilter: {name: category, in: query, description: Only of this category., schema: {$ref: '#/components/schemas/CategoryCode'}, example: pharmacy}
    Minutes: {name: minutes, in: query, description: How far people walk at most., schema: {type: integer, format: int32, minimum: 1, maximum: 60}, example: 15}
    Pace: {name: pace, in: query, description: 'How people walk: `usual`, or `elder`.', schema: {$ref: '#/components/schemas/Pace'}}
    Days: {name: days, in: query, description: 'How far back cases count: 7, 30, 90 or 365.', schema: {type: integer, format: int32, minimum: 7, maximum: 365, default: 90}}
  responses:
    Stale:
      description: 'The representation was edited meanwhile (`stale`); read it again.'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            stale: {value: {type: 'urn:yike:problem:stale', title: 'It was edited meanwhile', status: 412, code: stale}}
    KeyInProgress:
      description: The first request with this key is in progress (`idempotency_key_in_progress`).
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          example: {type: 'urn:yike:problem:idempotency_key_in_progress', title: The first request is in progress, status: 409, code: idempotency_key_in_progress}
    NoTable:
      description: 'No table, or no heading that names what is needed (`malformed_request`); a parameter that is not valid (`validation_failed`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            malformed_request: {value: {type: 'urn:yike:problem:malformed_request', title: 'The request is malformed', status: 400, code: malformed_request}}
    NotNow:
      description: 'It is too late, or too early: the line is decided (`line_decided`), the wish is closed (`wish_closed`), the project is in another state (`step_not_possible`), the survey is over (`survey_over`), nobody else knows of the outlet (`only_source`), or the first request with this key is in progress (`idempotency_key_in_progress`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            line_decided: {value: {type: 'urn:yike:problem:line_decided', title: 'The line is not for review', status: 409, code: line_decided}}
            wish_closed: {value: {type: 'urn:yike:problem:wish_closed', title: 'The wish is closed', status: 409, code: wish_closed}}
            step_not_possible: {value: {type: 'urn:yike:problem:step_not_possible', title: 'The project is in another state', status: 409, code: step_not_possible}}
            only_source: {value: {type: 'urn:yike:problem:only_source', title: 'Nobody else knows of the outlet', status: 409, code: only_source}}
            idempotency_key_in_progress: {value: {type: 'urn:yike:problem:idempotency_key_in_progress', title: 'The first request is in progress', status: 409, code: idempotency_key_in_progress}}
            survey_over: {value: {type: 'urn:yike:problem:survey_over', title: 'The survey is over', status: 409, code: survey_over}}
    Refused:
      description: 'A rule forbids it: the key came with another request (`idempotency_key_reused`); a category that the rulebook does not have (`category_unknown`); an outlet (`outlet_unknown`), source of one (`source_unknown`), space (`space_unknown`), project (`project_unknown`), study (`study_unknown`), circle (`circle_unknown`) or wish (`wish_unknown`) that is not there; no idle space for the category (`no_space`); nobody knows where people live (`people_unknown`); rules that contradict each other (`rules_invalid`, with the mistake as the code of its field); opening hours that overlap (`hours_overlap`); for whom it is said (`resident_required`), or somebody who has not agreed (`resident_unknown`); no line of the file was taken (`nothing_imported`).'
      content:
        application/problem+json:
          schema: {$ref: '#/components/schemas/Problem'}
          examples:
            idempotency_key_reused: {value: {type: 'urn:yike:problem:idempotency_key_reused', title: 'The key was used with another request', status: 422, code: idempotency_key_reused}}
            category_unknown: {value: {type: 'urn:yike:problem:category_unknown', title: 'The rulebook has no such category', status: 422, code: category_unknown}}
            outlet_unknown: {value: {type: 'urn:yike:problem:outlet_unknown', title: 'No such outlet', status: 422, code: outlet_unknown}}
            source_unknown: {value: {type: 'urn:yike:problem:source_unknown', title: 'The outlet has no such source', status: 422, code: source_unknown}}
            resident_unknown: {value: {type: 'urn:yike:problem:resident_unknown', title: 'No such resident', status: 422, code: resident_unknown}}
            space_unknown: {value: {type: 'urn:yike:problem:space_unknown', title: 'No such idle space', status: 422, code: space_unknown}}
            project_unknown: {value: {type: 'urn:yike:problem:project_unknown', title: 'No such project', status: 422, code: project_unknown}}
            study_unknown: {value: {type: 'urn:yike:problem:study_unknown', title: 'No such study', status: 422, code: study_unknown}}
            circle_unknown: {value: {type: 'urn:yike:problem:circle_unknown', title: 'No such circle', status: 422, code: circle_unknown}}
            wish_unknown: {value: {type: 'urn:yike:problem:wish_unknown', title: 'No such wish', status: 422, code: wish_unknown}}
            no_space: {value: {type: 'urn:yike:problem:no_space', title: 'No idle space is meant for this category', status: 422, code: no_space}}
            people_unknown: {value: {type: 'urn:yike:problem:people_unknown', title: 'Nobody knows where people live', status: 422, code: people_unknown}}
            rules_invalid: {value: {type: 'urn:yike:problem:rules_invalid', title: 'The rules contradict each other', status: 422, code: rules_invalid}}
            hours_overlap: {value: {type: 'urn:yike:problem:hours_overlap', title: 'Opening hours overlap', status: 422, code: hours_overlap}}
            resident_required: {value: {type: 'urn:yike:problem:resident_required', title: 'For whom is it?', status: 422, code: resident_required}}
            nothing_imported: {value: {type: 'urn:yike:problem:nothing_imported', title: 'No line of the file took effect', status: 422, code: nothing_imported}}
  schemas:
    CategoryCode: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9_]{1,39}$', description: 'A category of the rulebook.', example: pharmacy}
    Skill: {type: string, minLength: 2, maxLength: 60, pattern: '^[a-z][a-z0-9_.]{1,59}$', description: 'What an outlet does by the piece.', example: repair.shoes}
    OutletState: {type: string, description: '`to_check`: no sign of life for long; `doubtful`: for so long that it counts in no grade.', enum: [alive, to_check, doubtful, closed]}
    SignKind: {type: string, description: 'What was heard of it last: `registered` in a register, `listed` by the outlet itself.', enum: [order_done, booking_done, drop_off_done, inspected, seen, registered, listed]}
    SourceKind: {type: string, description: 'Who knows of an outlet.', enum: [register, store, facility, recycling_point, operator, resident]}
    LineVerdict: {type: string, description: 'What became of a line.', enum: [taken, review, refused]}
    Tier: {type: string, description: '基本保障类 or 品质提升类.', enum: [basic, quality]}
    Provider: {type: string, description: 'What on the platform is of this category by itself: any store, a store that can do this, a shared room or tool, or a recycling point.', enum: [store, breakfast, fresh, medicine, parcels, printing, repairs, room, tool, recycling_point]}
    Pace: {type: string, description: 'How fast people walk; the rulebook says how fast that is.', enum: [usual, elder]}
    ReachState: {type: string, description: '`unknown`: at the edge of the map, or too far from any street.', enum: [served, far, unknown]}
    Remedy: {type: string, description: 'What would have helped: an outlet, longer hours, stock, people and couriers, or shared rooms and tools.', enum: [open_outlet, longer_hours, more_stock, more_hands, more_rooms]}
    ProjectState: {type: string, description: '`answered`: refused with a reason.', enum: [need, answered, project, opened, satisfied]}
    Day: {type: string, description: 'A day of the week.', enum: [monday, tuesday, wednesday, thursday, friday, saturday, sunday]}
    ClockTime: {type: string, pattern: '^(([01][0-9]|2[0-3]):[0-5][0-9]|24:00)$', description: On the clock of the city., example: '07:00'}
    Opening:
      type: object
      additionalProperties: false
      description: 'From `opens` to `closes`; where `closes` is not after `opens`, it is on the next day.'
      required: [opens, closes]
      properties:
        opens: {$ref: '#/components/schemas/ClockTime'}
        closes: {$ref: '#/components/schemas/ClockTime'}
    WeeklyOpening:
      type: object
      additionalProperties: false
      required: [day, opens, closes]
      properties:
        day: {$ref: '#/components/schemas/Day'}
        opens: {$ref: '#/components/schemas/ClockTime'}
        closes: {$ref: '#/components/schemas/ClockTime'}
    OutletHoursException:
      type: object
      additionalProperties: false
      description: 'Replaces the openings of that date; none means closed.'
      required: [date, openings]
      properties:
        date: {type: string, format: date}
        openings: {type: array, maxItems: 8, items: {$ref: '#/components/schemas/Opening'}}
    Hours:
      type: object
      additionalProperties: false
      required: [weekly]
      properties:
        weekly: {type: array, maxItems: 56, items: {$ref: '#/components/schemas/WeeklyOpening'}}
        exceptions: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/OutletHoursException'}}
    Words:
      type: object
      additionalProperties: false
      description: 'The same in both languages.'
      required: [zh, en]
      properties:
        zh: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        en: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
    OutletStop:
      type: object
      additionalProperties: false
      description: 'Where an outlet that moves stands, and when.'
      required: [point, hours]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        place: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        hours: {$ref: '#/components/schemas/Hours'}
    OutletEdit:
      type: object
      additionalProperties: false
      required: [name, point, categories]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        categories: {type: array, minItems: 1, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}}
        skills: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Skill'}, description: 'What it mends or lends by the piece.'}
        phone: {type: string, minLength: 1, maxLength: 40, pattern: '^.*\S.*$'}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'Of its floor.'}
        hours: {$ref: '#/components/schemas/Hours'}
        stops: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/OutletStop'}, description: 'Of one that moves; it serves people there only while it is there.'}
        closedUntil: {type: string, format: date, description: 'Closed for a while; nobody doubts it before.'}
    Sign:
      type: object
      additionalProperties: false
      required: [kind, at]
      properties:
        kind: {$ref: '#/components/schemas/SignKind'}
        at: {type: string, format: date-time}
    Outlet:
      type: object
      additionalProperties: false
      required: [outletId, name, point, categories, skills, stops, state, confidence, sources, version]
      properties:
        outletId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        categories: {type: array, minItems: 1, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}}
        skills: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Skill'}, description: 'What it mends or lends by the piece.'}
        phone: {type: string, minLength: 1, maxLength: 40, pattern: '^.*\S.*$'}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000, description: 'Of its floor.'}
        hours: {$ref: '#/components/schemas/Hours'}
        stops: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/OutletStop'}, description: 'Of one that moves; it serves people there only while it is there.'}
        closedUntil: {type: string, format: date, description: 'Closed for a while; nobody doubts it before.'}
        state: {$ref: '#/components/schemas/OutletState'}
        confidence: {type: number, format: double, minimum: 0, maximum: 1, description: 'How sure it is that it is there.'}
        lastSign: {$ref: '#/components/schemas/Sign'}
        sources: {type: array, maxItems: 6, items: {type: string, enum: [register, store, facility, recycling_point, operator, resident]}, description: 'Who knows of it.'}
        saidBy: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/OutletStatement'}, description: 'What each says; only where a single outlet is read.'}
        storeId: {type: string, format: uuid, description: 'Of a store that takes orders on the platform.'}
        chain: {type: boolean, description: 'Whether it belongs to a chain.'}
        isOpen: {type: boolean, description: 'Now, or at the time asked for; absent where its hours are not known.'}
        distanceMetres: {type: integer, format: int32, minimum: 0, maximum: 40000000, description: 'From the place asked for.'}
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
    OutletStatement:
      type: object
      additionalProperties: false
      description: 'What somebody says of an outlet.'
      required: [sourceId, source, saidAt]
      properties:
        sourceId: {type: string, format: uuid}
        source: {$ref: '#/components/schemas/SourceKind'}
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        address: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        saidAt: {type: string, format: date-time}
    OutletSplit:
      type: object
      additionalProperties: false
      required: [sourceId]
      properties:
        sourceId: {type: string, format: uuid, description: 'One of its `saidBy`, but no operator.'}
    OutletPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Outlet'}}
        nextCursor: {type: string}
    Sighting:
      type: object
      additionalProperties: false
      required: [seen]
      properties:
        seen: {type: string, enum: [open, closed_for_now, closed_for_good], description: 'What the caller saw.'}
        closedUntil: {type: string, format: date, description: 'As a notice at the door says.'}
    OutletImport:
      type: object
      additionalProperties: false
      required: [importId, trial, lines, taken, review, refused, added, merged, unchanged, ignoredColumns, importedAt]
      properties:
        importId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        trial: {type: boolean, description: 'Nothing was changed.'}
        lines: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Of outlets; titles, blank lines and totals are none.'}
        taken: {type: integer, format: int32, minimum: 0, maximum: 10000000}
        review: {type: integer, format: int32, minimum: 0, maximum: 10000000}
        refused: {type: integer, format: int32, minimum: 0, maximum: 10000000}
        added: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Outlets that were not known.'}
        merged: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Lines about an outlet that is known.'}
        unchanged: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'Lines that said nothing new.'}
        ignoredColumns: {type: array, maxItems: 200, items: {type: string}}
        reading: {$ref: '#/components/schemas/TableReading'}
        importedAt: {type: string, format: date-time}
    SameOutlet:
      type: object
      additionalProperties: false
      required: [outletId, name, distanceMetres]
      properties:
        outletId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        distanceMetres: {type: integer, format: int32, minimum: 0, maximum: 40000000}
    ImportLine:
      type: object
      additionalProperties: false
      required: [line, verdict, cells, categories, candidates]
      properties:
        line: {type: integer, format: int64, minimum: 1, maximum: 10000000}
        verdict: {$ref: '#/components/schemas/LineVerdict'}
        reason: {type: string, maxLength: 60, pattern: '^[a-z][a-z0-9_]*$', description: 'Why it is for review or refused.'}
        cells: {type: object, description: 'What the known columns hold; `category` as it is written where the rulebook does not know it.', additionalProperties: {type: string}}
        name: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        categories: {type: array, maxItems: 12, items: {$ref: '#/components/schemas/CategoryCode'}}
        outletId: {type: string, format: uuid, description: 'What it became, or was added to.'}
        candidates: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/SameOutlet'}, description: 'Which outlets it may be.'}
    TableReading:
      type: object
      description: How the file was read. Only in the response to the upload.
      required: [encodings, decimalMark, headingLine, fields, columns, sampleRows, skippedCount, skippedRows]
      properties:
        encoding: {type: string, description: Absent for a workbook.}
        encodings: {type: array, items: {type: string}, description: Values for the parameter `encoding`; empty for a workbook.}
        decimalMark: {type: string, description: '`point` or `comma`.'}
        headingLine: {type: integer, format: int64, description: 'From 1; 0 if the file has no heading.'}
        fields: {type: array, items: {type: string}, description: The fields that a column can be assigned to.}
        columns: {type: array, items: {$ref: '#/components/schemas/TableColumn'}, description: In the order of the file.}
        sampleRows: {type: array, items: {$ref: '#/components/schemas/TableSampleRow'}, description: 'The first five usable rows, and up to three later ones with letters outside ASCII.'}
        skippedCount: {type: integer, format: int64, description: 'Rows that were left out, without blank ones.'}
        skippedRows: {type: array, items: {$ref: '#/components/schemas/TableSkippedRow'}, description: 'The first 1,000 of them.'}
    TableColumn:
      type: object
      required: [heading, example]
      properties:
        heading: {type: string, description: Empty if the column has none.}
        field: {type: string, description: Absent if the column is ignored.}
        example: {type: string, description: Its first value; empty if it has none.}
    TableSampleRow:
      type: object
      required: [line, values]
      properties:
        line: {type: integer, format: int64}
        values: {type: object, additionalProperties: {type: string}, description: 'By field. Numbers have a decimal point and no grouping.'}
    TableSkippedRow:
      type: object
      required: [line, reason, text]
      properties:
        line: {type: integer, format: int64}
        reason: {type: string, description: '`above_heading`, `repeated_heading`, `note` (also totals), `unreadable`, `name_missing`, `place_missing`, `place_outside_city`, `people_missing` or `people_invalid`.'}
        text: {type: string, description: The beginning of the row.}
    OutletImportPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/OutletImport'}}
        nextCursor: {type: string}
    ImportLinePage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/ImportLine'}}
        nextCursor: {type: string}
    LineDecision:
      type: object
      additionalProperties: false
      description: '`point` places an outlet whose line had no place, `category` says what it is where the line did not.'
      required: [decision]
      properties:
        decision: {type: string, enum: [same_as, new_outlet, refuse]}
        outletId: {type: string, format: uuid, description: 'With `same_as`: which.'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        category: {$ref: '#/components/schemas/CategoryCode'}
        alike: {type: boolean, description: 'With `new_outlet` and `refuse`, of a line that is for review as `kind_unknown`: also about all others of the import that name the same trade.'}
    Category:
      type: object
      additionalProperties: false
      required: [code, name, tier, minutes, providedBy, aliases]
      properties:
        code: {$ref: '#/components/schemas/CategoryCode'}
        name: {$ref: '#/components/schemas/Words'}
        tier: {$ref: '#/components/schemas/Tier'}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60, description: 'How far it may be, on foot.'}
        providedBy: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Provider'}}
        aliases: {type: array, maxItems: 60, items: {type: string, minLength: 1, maxLength: 60, pattern: '^.*\S.*$'}, description: 'What registers call it.'}
        source: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
    Grade:
      type: object
      additionalProperties: false
      description: 'From the lowest to the highest.'
      required: [code, name, basicAtLeast, qualityAtLeast]
      properties:
        code: {$ref: '#/components/schemas/CategoryCode'}
        name: {$ref: '#/components/schemas/Words'}
        basicAtLeast: {type: integer, format: int32, minimum: 0, maximum: 200, description: 'Categories of the tier `basic` that are there.'}
        qualityAtLeast: {type: integer, format: int32, minimum: 0, maximum: 200}
    Walking:
      type: object
      additionalProperties: false
      required: [metresPerSecond, elderMetresPerSecond]
      properties:
        metresPerSecond: {type: number, format: double, minimum: 0.1, maximum: 5}
        elderMetresPerSecond: {type: number, format: double, minimum: 0.1, maximum: 5}
    Liveness:
      type: object
      additionalProperties: false
      required: [halfLifeDays, aliveFrom, checkFrom]
      properties:
        halfLifeDays: {type: integer, format: int32, minimum: 1, maximum: 3650, description: 'After so many days a sign of life counts half.'}
        aliveFrom: {type: number, format: double, minimum: 0, maximum: 1}
        checkFrom: {type: number, format: double, minimum: 0, maximum: 1, description: 'Below, an outlet is doubtful.'}
        registered: {type: number, format: double, minimum: 0, maximum: 1, description: 'How sure a register makes it, or the outlet itself; an order makes it 1. Without it, 0.7.'}
        seen: {type: number, format: double, minimum: 0, maximum: 1, description: 'How sure one resident makes it. Without it, 0.6.'}
        graceDays: {type: integer, format: int32, minimum: 0, maximum: 365, description: 'After the day on which a closed outlet wanted to be back, nobody doubts it for so long. Without it, 14.'}
        stopDays: {type: integer, format: int32, minimum: 1, maximum: 7, description: 'Days a week on which an outlet that moves must stand somewhere to count there. Without it, 2.'}
    SurveyRules:
      type: object
      additionalProperties: false
      required: [askAfterDays, openDays, answersAtLeast, satisfiedPercent]
      properties:
        askAfterDays: {type: integer, format: int32, minimum: 0, maximum: 365, description: 'After an outlet has opened.'}
        openDays: {type: integer, format: int32, minimum: 1, maximum: 365}
        answersAtLeast: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Fewer decide nothing.'}
        satisfiedPercent: {type: integer, format: int32, minimum: 1, maximum: 100}
        samplePercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Of those who live in reach of what opened, so many are asked by lot. Without it, 20.'}
    Targets:
      type: object
      additionalProperties: false
      description: 'What is asked of a city beside the outlets of its circles. Where one is absent, nothing is.'
      properties:
        reachedPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'Of the people, who should reach an outlet of each category.'}
        chainPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'Of the outlets, which should belong to chains.'}
        squareMetresPer100Households: {type: integer, format: int32, minimum: 1, maximum: 100000, description: 'Floor of outlets that 100 households should have.'}
        peoplePerHousehold: {type: number, format: double, minimum: 1, maximum: 20, description: 'To reckon households from people. Without it, 2.62.'}
        unknownPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'While of more of its people nobody knows what they reach, a circle has no grade. Without it, 10.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'That every circle must have, whatever its grade.'}
    Source:
      type: object
      additionalProperties: false
      required: [title]
      properties:
        title: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$'}
        url: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
    Area:
      type: object
      additionalProperties: false
      description: 'Of the city, in WGS 84; without it, a register may name any place.'
      required: [south, west, north, east]
      properties:
        south: {type: number, format: double, minimum: -90, maximum: 90}
        west: {type: number, format: double, minimum: -180, maximum: 180}
        north: {type: number, format: double, minimum: -90, maximum: 90}
        east: {type: number, format: double, minimum: -180, maximum: 180}
    CityRules:
      type: object
      additionalProperties: false
      required: [name, categories, grades, walking, liveness, surveys, ordersShare, sources]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        categories: {type: array, minItems: 1, maxItems: 200, items: {$ref: '#/components/schemas/Category'}}
        grades: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Grade'}}
        walking: {$ref: '#/components/schemas/Walking'}
        liveness: {$ref: '#/components/schemas/Liveness'}
        surveys: {$ref: '#/components/schemas/SurveyRules'}
        ordersShare: {type: number, format: double, minimum: 0, maximum: 1, description: 'Of the weight in site studies, what cases have; the rest is of the people.'}
        area: {$ref: '#/components/schemas/Area'}
        targets: {$ref: '#/components/schemas/Targets'}
        sources: {type: array, maxItems: 60, items: {$ref: '#/components/schemas/Source'}}
    Rulebook:
      type: object
      additionalProperties: false
      required: [version, rules]
      properties:
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        changedAt: {type: string, format: date-time}
        rules: {$ref: '#/components/schemas/CityRules'}
    Population:
      type: object
      additionalProperties: false
      required: [people, places, importedAt]
      properties:
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        places: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        skipped: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Lines without a place, or without people; `reading` names them.'}
        reading: {$ref: '#/components/schemas/TableReading'}
        importedAt: {type: string, format: date-time}
    NewSpace:
      type: object
      additionalProperties: false
      required: [name, point]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'What may open there; none means anything.'}
    Space:
      type: object
      additionalProperties: false
      required: [spaceId, name, point, categories]
      properties:
        spaceId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        squareMetres: {type: integer, format: int32, minimum: 1, maximum: 1000000}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCode'}, description: 'What may open there; none means anything.'}
        projectId: {type: string, format: uuid, description: 'What opens there, or has opened; studies leave it out.'}
    SpaceImport:
      type: object
      additionalProperties: false
      required: [added, known, unplaced]
      properties:
        added: {type: integer, format: int32, minimum: 0, maximum: 10000000}
        known: {type: integer, format: int32, minimum: 0, maximum: 10000000, description: 'That were there already.'}
        unplaced: {type: array, maxItems: 1000, items: {type: integer, format: int64, minimum: 1, maximum: 10000000}, description: 'Lines that say neither which space they mean, nor where in the city it is; the first 1,000.'}
        unknownCategories: {type: array, maxItems: 100, items: {type: string}, description: 'Words in the column of categories that the rulebook does not know; the first 100.'}
        reading: {$ref: '#/components/schemas/TableReading'}
    SpaceList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 2000, items: {$ref: '#/components/schemas/Space'}}
    CategoryReach:
      type: object
      additionalProperties: false
      required: [category, state]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600}
        state: {$ref: '#/components/schemas/ReachState'}
        outletId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
    PlaceReach:
      type: object
      additionalProperties: false
      required: [point, pace, isEstimated, categories]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        pace: {$ref: '#/components/schemas/Pace'}
        isEstimated: {type: boolean, description: 'By the straight line: the streets are not known.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryReach'}}
    Unmet:
      type: object
      additionalProperties: false
      required: [remedy, cases]
      properties:
        remedy: {$ref: '#/components/schemas/Remedy'}
        cases: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Orders, refused quotes and bookings.'}
    CategoryCoverage:
      type: object
      additionalProperties: false
      required: [category, minutes, outlets, reached, unknown, reachedPercent, unmet]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60}
        outlets: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'That are alive.'}
        reached: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        reachedPercent: {type: number, format: double, minimum: 0, maximum: 100, description: 'Of those of whom it is known.'}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}}
    Coverage:
      type: object
      additionalProperties: false
      required: [pace, days, people, isEstimated, categories]
      properties:
        pace: {$ref: '#/components/schemas/Pace'}
        days: {type: integer, format: int32, minimum: 0, maximum: 365}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        streetsAsOf: {type: string, format: date-time}
        peopleAsOf: {type: string, format: date-time}
        isEstimated: {type: boolean, description: 'By the straight line: the streets are not known.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CategoryCoverage'}}
    CoverageDay:
      type: object
      additionalProperties: false
      required: [day, reachedPercent]
      properties:
        day: {type: string, format: date}
        reachedPercent: {type: number, format: double, minimum: 0, maximum: 100, description: 'Of those of whom it is known.'}
    DistrictCoverage:
      type: object
      additionalProperties: false
      required: [people, days]
      properties:
        name: {type: string, minLength: 1, maxLength: 120, description: 'Absent for the whole city.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'On the last of the days.'}
        days: {type: array, maxItems: 366, items: {$ref: '#/components/schemas/CoverageDay'}, description: 'Oldest first; on a day without a row nothing was reckoned.'}
    CoverageHistory:
      type: object
      additionalProperties: false
      required: [category, districts]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        targetPercent: {type: integer, format: int32, minimum: 1, maximum: 100, description: 'As the rulebook says.'}
        districts: {type: array, maxItems: 2000, items: {$ref: '#/components/schemas/DistrictCoverage'}}
    GapCell:
      type: object
      additionalProperties: false
      description: '`point` is the middle of the cell.'
      required: [point, people, state, unmet]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 600, description: 'To the nearest living outlet.'}
        state: {$ref: '#/components/schemas/ReachState'}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}}
    GapSquare:
      type: object
      additionalProperties: false
      description: '`point` is the middle of the square.'
      required: [point, unmet]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        unmet: {type: array, maxItems: 10, items: {$ref: '#/components/schemas/Unmet'}}
    GapMap:
      type: object
      additionalProperties: false
      required: [category, minutes, pace, days, isEstimated, people, reached, unknown, cells, squares]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60}
        pace: {$ref: '#/components/schemas/Pace'}
        days: {type: integer, format: int32, minimum: 0, maximum: 365}
        isEstimated: {type: boolean, description: 'By the straight line: the streets are not known.'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        reached: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        unknown: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        cells: {type: array, maxItems: 200000, items: {$ref: '#/components/schemas/GapCell'}}
        squares: {type: array, maxItems: 200000, items: {$ref: '#/components/schemas/GapSquare'}}
    SiteAim: {type: string, description: '`reach`: that most people have one within the minutes; `walk`: that all together walk least, also those who have one.', enum: [reach, walk], default: reach}
    SiteQuestion:
      type: object
      additionalProperties: false
      required: [category, count]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        count: {type: integer, format: int32, minimum: 1, maximum: 50, description: 'How many sites at most.'}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60, description: 'Without it, those of the rulebook.'}
        pace: {$ref: '#/components/schemas/Pace'}
        spaces: {type: array, maxItems: 2000, items: {type: string, format: uuid}, description: 'Only these; without it, all that are meant for the category.'}
        ordersShare: {type: number, format: double, minimum: 0, maximum: 1, description: 'Without it, that of the rulebook.'}
        countsProjects: {type: boolean, description: 'Whether projects that are taken up count as if they were there.'}
        aim: {$ref: '#/components/schemas/SiteAim'}
    ChosenSite:
      type: object
      additionalProperties: false
      required: [rank, spaceId, name, point, people, cases]
      properties:
        rank: {type: integer, format: int32, minimum: 1, maximum: 50}
        spaceId: {type: string, format: uuid}
        name: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'So many more reach one; with the aim `walk`, so many have a shorter way to one.'}
        cases: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'So many found none near there.'}
    CurvePoint:
      type: object
      additionalProperties: false
      required: [count, people]
      properties:
        count: {type: integer, format: int32, minimum: 0, maximum: 50}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'Who reach one then.'}
    PeopleWithout:
      type: object
      additionalProperties: false
      description: '`point` is the middle of their cell.'
      required: [point, people]
      properties:
        point: {$ref: '#/components/schemas/GeoPoint'}
        people: {type: integer, format: int32, minimum: 1, maximum: 2000000000}
    SiteStudy:
      type: object
      additionalProperties: false
      required: [studyId, category, minutes, pace, people, reachedBefore, sites, curve, withinPercentOfBest, spaces, isEstimated, asOf]
      properties:
        studyId: {type: string, format: uuid}
        category: {$ref: '#/components/schemas/CategoryCode'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60}
        pace: {$ref: '#/components/schemas/Pace'}
        people: {type: integer, format: int64, minimum: 0, maximum: 2000000000, description: 'People counted by the study. As in the coverage, people whose reach is unknown (at the edge of the map or far from any street) are left out.'}
        reachedBefore: {type: integer, format: int64, minimum: 0, maximum: 2000000000}
        sites: {type: array, maxItems: 50, items: {$ref: '#/components/schemas/ChosenSite'}}
        curve: {type: array, maxItems: 51, items: {$ref: '#/components/schemas/CurvePoint'}}
        sitesFor95Percent: {type: integer, format: int32, minimum: 0, maximum: 2000, description: 'So many sites let 95 % of the people reach one; absent where these do not.'}
        withinPercentOfBest: {type: number, format: double, minimum: 0, maximum: 100, description: 'No other choice is better by more than this.'}
        spaces: {type: integer, format: int32, minimum: 0, maximum: 2000, description: 'That were looked at.'}
        aim: {$ref: '#/components/schemas/SiteAim'}
        walkBefore: {type: number, format: double, minimum: 0, maximum: 600, description: 'With the aim `walk`: minutes to the nearest, on average; whoever has none within half an hour counts as half an hour.'}
        walkAfter: {type: number, format: double, minimum: 0, maximum: 600, description: 'The same with these sites.'}
        without: {type: array, maxItems: 20, items: {$ref: '#/components/schemas/PeopleWithout'}, description: 'Where most people would still have none.'}
        isEstimated: {type: boolean, description: 'By the straight line: the streets are not known.'}
        asOf: {type: string, format: date-time}
    NewNeed:
      type: object
      additionalProperties: false
      required: [category, title, point]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        title: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        wishId: {type: string, format: uuid, description: 'The wish that it comes from.'}
        studyId: {type: string, format: uuid, description: 'The study that it comes from.'}
    ProjectChange:
      type: object
      additionalProperties: false
      required: [state, at]
      properties:
        state: {$ref: '#/components/schemas/ProjectState'}
        at: {type: string, format: date-time}
        reason: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
    Project:
      type: object
      additionalProperties: false
      required: [projectId, category, title, point, state, wishes, history, isLate, version]
      properties:
        projectId: {type: string, format: uuid}
        category: {$ref: '#/components/schemas/CategoryCode'}
        title: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        state: {$ref: '#/components/schemas/ProjectState'}
        studyId: {type: string, format: uuid, description: 'The study that it comes from.'}
        spaceId: {type: string, format: uuid}
        owner: {type: string, minLength: 1, maxLength: 120, pattern: '^.*\S.*$'}
        dueOn: {type: string, format: date}
        promise: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
        priceCeiling: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        outletId: {type: string, format: uuid, description: 'What opened.'}
        wishes: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Who wished for it.'}
        satisfaction: {$ref: '#/components/schemas/Satisfaction'}
        history: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/ProjectChange'}}
        isLate: {type: boolean, description: 'Past its due date, and nothing has opened.'}
        version: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
    ProjectPage:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Project'}}
        nextCursor: {type: string}
    ProjectStep:
      type: object
      additionalProperties: false
      required: [step]
      properties:
        step: {type: string, enum: [take_up, refuse]}
        spaceId: {type: string, format: uuid}
        owner: {type: string, minLength: 1, maxLength: 120, description: 'Who answers for it; needed to take it up.', pattern: '^.*\S.*$'}
        dueOn: {type: string, format: date, description: 'Needed to take it up.'}
        promise: {type: string, minLength: 1, maxLength: 500, description: 'What it will offer.', pattern: '^.*\S.*$'}
        priceCeiling: {type: string, minLength: 1, maxLength: 200, pattern: '^.*\S.*$'}
        reason: {type: string, minLength: 1, maxLength: 500, description: 'Needed to refuse it.', pattern: '^.*\S.*$'}
    NewWish:
      type: object
      additionalProperties: false
      required: [category, text, point]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        text: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        separate: {type: boolean, description: 'Even if there is the same wish near. In the same words at the same place, nobody has two.'}
    Wish:
      type: object
      additionalProperties: false
      description: '`point` is told to about 100 m.'
      required: [wishId, category, text, point, votes, state, madeAt]
      properties:
        wishId: {type: string, format: uuid}
        category: {$ref: '#/components/schemas/CategoryCode'}
        text: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        votes: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        state: {type: string, enum: [open, closed]}
        madeAt: {type: string, format: date-time}
        projectId: {type: string, format: uuid, description: 'What came of it.'}
        mergedInto: {type: string, format: uuid}
    WishList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/Wish'}}
    WishMerge:
      type: object
      additionalProperties: false
      required: [into]
      properties:
        into: {type: string, format: uuid}
    Satisfaction:
      type: object
      additionalProperties: false
      required: [answers]
      properties:
        answers: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        satisfiedPercent: {type: integer, format: int32, minimum: 0, maximum: 100}
        from: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Lower end of the range in which it lies with 95 % certainty.'}
        to: {type: integer, format: int32, minimum: 0, maximum: 100}
    NewSurvey:
      type: object
      additionalProperties: false
      description: 'Of a project, or of a circle.'
      required: [question]
      properties:
        question: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$'}
        projectId: {type: string, format: uuid}
        circleId: {$ref: '#/components/schemas/CircleCode'}
    CircleCode: {type: string, minLength: 2, maxLength: 40, pattern: '^[a-z][a-z0-9-]{1,39}$', description: 'The short name of a circle.', example: north-gate}
    Survey:
      type: object
      additionalProperties: false
      required: [surveyId, question, closesAt, answers, satisfied, verdict]
      properties:
        surveyId: {type: string, format: uuid}
        question: {type: string, minLength: 1, maxLength: 300, pattern: '^.*\S.*$'}
        projectId: {type: string, format: uuid}
        circleId: {$ref: '#/components/schemas/CircleCode'}
        closesAt: {type: string, format: date-time}
        answers: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        satisfied: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        satisfiedPercent: {type: integer, format: int32, minimum: 0, maximum: 100}
        from: {type: integer, format: int32, minimum: 0, maximum: 100}
        to: {type: integer, format: int32, minimum: 0, maximum: 100}
        verdict: {type: string, enum: [too_few, satisfied, not_satisfied], description: 'As the answers stand.'}
        answered: {type: boolean, description: 'Whether the caller has answered.'}
    SurveyList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 500, items: {$ref: '#/components/schemas/Survey'}}
    SurveyAnswer:
      type: object
      additionalProperties: false
      required: [satisfied]
      properties:
        satisfied: {type: boolean}
        comment: {type: string, minLength: 1, maxLength: 500, pattern: '^.*\S.*$'}
    CircleEdit:
      type: object
      additionalProperties: false
      required: [name, point, minutes]
      properties:
        name: {$ref: '#/components/schemas/Words'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        minutes: {type: integer, format: int32, minimum: 1, maximum: 60}
    CircleCategory:
      type: object
      additionalProperties: false
      required: [category, tier, outlets]
      properties:
        category: {$ref: '#/components/schemas/CategoryCode'}
        tier: {$ref: '#/components/schemas/Tier'}
        outlets: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'That are there; none: it is missing.'}
    CircleVersion:
      type: object
      additionalProperties: false
      required: [version, at]
      properties:
        version: {type: integer, format: int32, minimum: 1, maximum: 1000000}
        at: {type: string, format: date-time}
        grade: {$ref: '#/components/schemas/CategoryCode'}
    Circle:
      type: object
      additionalProperties: false
      required: [circleId, name, point, minutes, version, at, rulebookVersion, basicPresent, basicOf, qualityPresent, qualityOf, people, unknownPercent, categories, versions]
      properties:
        circleId: {$ref: '#/components/schemas/CircleCode'}
        name: {$ref: '#/components/schemas/Words'}
        point: {$ref: '#/components/schemas/GeoPoint'}
        minutes: {type: integer, format: int32, minimum: 0, maximum: 60}
        version: {type: integer, format: int32, minimum: 0, maximum: 1000000}
        at: {type: string, format: date-time}
        rulebookVersion: {type: integer, format: int32, minimum: 0, maximum: 2000000000}
        grade: {type: string, pattern: '^[a-z][a-z0-9_]{1,39}$', description: 'Of the rulebook; absent below the lowest, and while too many of the people are unknown.'}
        basicPresent: {type: integer, format: int32, minimum: 0, maximum: 200}
        basicOf: {type: integer, format: int32, minimum: 0, maximum: 200}
        qualityPresent: {type: integer, format: int32, minimum: 0, maximum: 200}
        qualityOf: {type: integer, format: int32, minimum: 0, maximum: 200}
        people: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Who live there.'}
        unknownPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Of them, those of whom nobody knows what they reach.'}
        chainPercent: {type: integer, format: int32, minimum: 0, maximum: 100, description: 'Of its outlets, which belong to chains; absent without outlets.'}
        squareMetresPer100Households: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Floor of its outlets, as far as it is known; absent where none is.'}
        households: {type: integer, format: int32, minimum: 0, maximum: 2000000000, description: 'Reckoned from the people.'}
        categories: {type: array, maxItems: 200, items: {$ref: '#/components/schemas/CircleCategory'}}
        satisfaction: {$ref: '#/components/schemas/Satisfaction'}
        versions: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/CircleVersion'}, description: 'Newest first.'}
    CircleList:
      type: object
      additionalProperties: false
      required: [items]
      properties:
        items: {type: array, maxItems: 1000, items: {$ref: '#/components/schemas/Circle'}}
    GeoPoint: {$ref: 'common.yaml#/components/schemas/GeoPoint'}
    Problem: {$ref: 'common.yaml#/components/schemas/Problem'}
  securitySchemes:
    oauth2: {$ref: 'common.yaml#/components/securitySchemes/oauth2'}
