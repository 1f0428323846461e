namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// Sets up the deterministic Lua sandbox that replicas need: no clocks, randomness, addresses or unordered iteration.
/// <c>pcall</c> cannot catch time or memory limit errors.
/// </summary>
internal static class ScriptPrelude
{
    /// <summary>
    /// The sandbox's Lua source. Its arguments are the <c>redis.call</c> callback and the instruction limit.
    /// </summary>
    public const string Source = """
        local call, limit = ...
        local error, type, next, sort, text, format = error, type, next, table.sort, tostring, string.format

        redis = {
          call = function(...) local done, result = call(...) if done then return result end error(result, 0) end,
          pcall = function(...) local done, result = call(...) if done then return result end return { err = result } end,
          error_reply = function(message) return { err = message } end,
          status_reply = function(message) return { ok = message } end,
        }

        local function before(a, b)
          if type(a) ~= type(b) then return type(a) < type(b) end
          if type(a) == 'boolean' then return b and not a end
          return a < b
        end

        function pairs(t)
          local keys, i = {}, 0
          for key in next, t do
            if type(key) == 'table' or type(key) == 'function' then error('ERR a table whose keys have no order cannot be walked', 0) end
            keys[#keys + 1] = key
          end
          sort(keys, before)
          return function() i = i + 1 if keys[i] ~= nil then return keys[i], t[keys[i]] end end
        end

        local kind, try, isOver = math.type, pcall, false

        local function show(v) if kind(v) then return format('%.14g', v) end return text(v) end

        function tostring(v) if type(v) == 'table' or type(v) == 'function' then return type(v) end return show(v) end

        local function operand(v)
          if type(v) == 'string' then return v end
          if type(v) == 'number' then return show(v) end
          error('attempt to concatenate a ' .. type(v) .. ' value', 3)
        end

        local right
        local joined = setmetatable({}, { __concat = function(left) return operand(left) .. right end })
        __join = setmetatable({}, { __concat = function(_, v) right = operand(v) return joined end })

        local function caught(done, ...)
          if not done and (isOver or ... == 'not enough memory') then error(..., 0) end
          return done, ...
        end

        function pcall(...) return caught(try(...)) end

        local gsub, concat, spread, parse = string.gsub, table.concat, table.unpack, tonumber
        local floor, ceil, lowest = math.floor, math.ceil, math.mininteger
        local function textual(v) return kind(v) and show(v) or v end
        function tonumber(v, base)
          local n = base and base ~= 10 and parse(textual(v), base) or (base or 10) == 10 and parse(v) or nil
          return n and n * 1.0
        end
        function math.floor(v) return v * 1.0 // 1 end
        function math.ceil(v) return -(v * -1.0 // 1) end

        -- C's casts, as on x86-64.
        local number = tonumber
        local function long(v, unsigned)
          local n = number(v)
          if not n then return v end
          if unsigned and n >= 2^63 then return n < 2^64 and floor(n - 2^64) or 0 end
          if n >= -2^63 and n < 2^63 then return n < 0 and ceil(n) or floor(n) end
          return lowest
        end

        function string.format(pattern, ...)
          local values, i = { ... }, 0
          return (gsub(textual(pattern), '%%([-+ #0]*)([%d.]*)(.?)', function(flags, size, letter)
            if letter == '%' then return letter end
            i = i + 1
            local v = values[i]
            if type(v) == 'table' or type(v) == 'function' then error('ERR a table or function has no text', 0) end
            if not kind(v) and type(v) ~= 'string' then error("bad argument to 'format'", 4) end
            if letter:find('[sq]') then v = textual(v) end
            if letter:find('[cdiouxX]') then v = long(v, letter:find('[ouxX]')) end

            -- Lua 5.4 rejects the flags that C ignores.
            if letter:find('[ouxX]') then flags = gsub(flags, '[+ ]', '') end
            if letter:find('[diu]') then flags = gsub(flags, '#', '') end
            if letter:find('[cs]') then flags = gsub(flags, '[^-]', '') end
            return format('%' .. flags .. size .. letter, v)
          end))
        end

        function table.concat(t, separator, first, last)
          local parts = {}
          for i = first or 1, last or #t do parts[#parts + 1] = operand(t[i]) end
          return concat(parts, textual(separator))
        end

        function string.gsub(s, pattern, with, most)
          local replace = type(with) == 'function' and function(...) return textual(with(...)) end
            or type(with) == 'table' and function(key) return textual(with[key]) end or textual(with)
          return gsub(textual(s), textual(pattern), replace, most)
        end

        -- So many arguments of each function are strings; later numbers are positions or counts.
        local strings = { byte = 1, len = 1, lower = 1, rep = 1, reverse = 1, sub = 1, upper = 1,
          char = 0, find = 2, gmatch = 2, match = 2 }
        for name, count in next, strings do
          local original = string[name]
          string[name] = function(...)
            local values, n = { ... }, select('#', ...)
            for i = 1, n do
              if kind(values[i]) then values[i] = i <= count and show(values[i]) or long(values[i]) end
            end
            return original(spread(values, 1, n))
          end
        end

        for _, name in next, { '__add', '__sub', '__mul', '__mod', '__unm' } do
          local operators = getmetatable('')
          local original = operators[name]
          operators[name] = function(a, b) return original(tonumber(a) or a, tonumber(b) or b) end
        end

        debug.sethook(function() isOver = true error('ERR script runs too long', 0) end, '', limit)
        unpack = table.unpack
        _G.next, print, load, loadfile, dofile, require, collectgarbage, xpcall, setmetatable, getmetatable = nil
        debug, coroutine, io, os, package, math.random, math.randomseed, string.dump = nil
        """;
}
