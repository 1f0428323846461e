namespace Elastickv.Node.Redis.Scripts;

/// <summary>
/// What scripts find in Lua besides the language. Every replica runs a script by itself, so nothing may be there that differs from one process to the next:
/// clocks, chance, addresses, the order of a table's keys. <c>pcall</c> does not catch the errors of the time and
/// memory limits.
/// </summary>
internal static class ScriptPrelude
{
    /// <summary>A chunk that takes the function behind <c>redis.call</c> and the number of instructions that a script may take.</summary>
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

        local function show(v) if kind(v) == 'float' then return format('%.14g', v) end return text(v) end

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

        function string.format(pattern, ...)
          local values = { n = select('#', ...), ... }
          for i = 1, values.n do
            if type(values[i]) == 'table' or type(values[i]) == 'function' then error('ERR a table or function has no text', 0) end
          end
          return format(pattern, ...)
        end

        debug.sethook(function() isOver = true error('ERR script runs too long', 0) end, '', limit)
        unpack = table.unpack
        _G.next, print, load, loadfile, dofile, require, collectgarbage, xpcall, setmetatable, getmetatable = nil
        debug, coroutine, io, os, package, math.random, math.randomseed, string.dump = nil
        """;
}
